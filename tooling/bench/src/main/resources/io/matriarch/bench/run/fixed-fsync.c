/*
 * fixed-fsync MICROS COMMAND...: execs the command, and replaces each of its fsync and fdatasync calls by a wait of this length.
 * With @FILE in place of MICROS, the file holds a struct control, through which another process can change the length.
 *
 * The data is NOT made durable, so use this only for benchmarks. The calls are intercepted by seccomp (Linux 5.5 or later), which
 * needs no privilege and, unlike LD_PRELOAD, also applies to Go programs. Calls from different threads wait concurrently.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#define MAX_WAITING 256
#define WAIT_KILLABLE_RECV (1UL << 5) /* missing from the headers before Linux 5.19 */

struct control {
    int64_t delay_micros;
    int64_t total_micros; /* the sum of the waits that have started */
};

static void fail(const char *action) {
    fprintf(stderr, "fixed-fsync: cannot %s: %s\n", action, strerror(errno));
    exit(1);
}

static int64_t now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec * 1000000000LL + time.tv_nsec;
}

/* Returns the descriptor that receives the calls. */
static int intercept(void) {
    struct sock_filter filter[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fsync, 2, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fdatasync, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF),
    };
    struct sock_fprog program = {sizeof filter / sizeof *filter, filter};
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)) fail("set no_new_privs");
    /* Without the second flag, a signal restarts the wait. The Go runtime sends itself many signals. */
    int calls = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER | WAIT_KILLABLE_RECV, &program);
    if (calls < 0) calls = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER, &program);
    if (calls < 0) fail("install a seccomp filter");
    return calls;
}

static struct control *map_control(const char *path) {
    int file = open(path, O_RDWR | O_CLOEXEC);
    if (file < 0) fail("open the control file");
    struct control *control = mmap(NULL, sizeof *control, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (control == MAP_FAILED) fail("map the control file");
    return control;
}

static void respond_forever(int calls, volatile struct control *control) {
    struct { uint64_t id; int64_t due; } waiting[MAX_WAITING];
    uint64_t first = 0, end = 0;
    /* A disk does not compete with the servers for a CPU. Without the privilege, the calibration shows the extra delay. */
    sched_setscheduler(0, SCHED_FIFO, &(struct sched_param) {.sched_priority = 1});
    prctl(PR_SET_TIMERSLACK, 1);
    for (;;) {
        int64_t wait = first < end ? waiting[first % MAX_WAITING].due - now() : 1000000000;
        if (wait <= 0) {
            struct seccomp_notif_resp success = {.id = waiting[first++ % MAX_WAITING].id};
            ioctl(calls, SECCOMP_IOCTL_NOTIF_SEND, &success); /* fails only if the caller no longer waits */
            continue;
        }
        struct timespec timeout = {wait / 1000000000, wait % 1000000000};
        struct pollfd input = {.fd = calls, .events = end - first < MAX_WAITING ? POLLIN : 0};
        struct seccomp_notif call = {0};
        if (ppoll(&input, 1, &timeout, NULL) > 0 && ioctl(calls, SECCOMP_IOCTL_NOTIF_RECV, &call) == 0) {
            int64_t micros = control->delay_micros;
            control->total_micros += micros;
            waiting[end % MAX_WAITING].id = call.id;
            waiting[end++ % MAX_WAITING].due = now() + micros * 1000;
        }
    }
}

int main(int count, char **arguments) {
    errno = EINVAL;
    if (count < 3) fail("read the arguments: expected MICROS COMMAND...");
    struct control fixed = {atoll(arguments[1]), 0};
    struct control *control = arguments[1][0] == '@' ? map_control(arguments[1] + 1) : &fixed;
    int calls = intercept();
    pid_t command = getpid(), responder = fork();
    if (responder < 0) fail("fork");
    if (responder == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        if (getppid() != command) return 0;
        respond_forever(calls, control);
    }
    close(calls);
    execvp(arguments[2], arguments + 2);
    fail("run the command");
}
