package io.matriarch.bench.minority;

/** A server or the backup, with the resources that a fault can limit. */
record ThrottledMember(MemberProcess process, MemberLink link, EmulatedDisk disk, CpuThrottle cpu) {
    void start() {
        process.start(disk.wrapper());
    }

    void kill() {
        cpu.removeLimit();
        process.kill();
    }
}
