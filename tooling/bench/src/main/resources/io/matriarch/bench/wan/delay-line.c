/*
 * delay-line N: creates N network namespaces and forwards IPv4 packets between them after a delay. It works without netem.
 *
 * Host i (1 to N) has the TUN device wan0, and its address ends in i. The first output line lists the descriptors of the
 * namespaces, for use as /proc/PID/fd/FD. Each input line sets one direction of one link, and the response is "ok":
 *
 *     FROM TO MIN MAX     delays each packet by MIN to MAX microseconds, or drops it if MIN is negative
 *
 * A link keeps the packet order and has no bandwidth limit. The program exits at the end of its input.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <linux/virtio_net.h>
#include <poll.h>
#include <sched.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

#define MAX_HOSTS 9
#define MAX_QUEUED_BYTES (256 << 20)
#define IP_HEADER sizeof(struct virtio_net_hdr)
#define READS_PER_TURN 16

struct packet { struct packet *next; int64_t due; size_t length; char bytes[]; };
struct link { struct packet *first, *last; size_t queued; long min, max; };

static struct link links[MAX_HOSTS + 1][MAX_HOSTS + 1];
static struct pollfd inputs[MAX_HOSTS + 1]; /* standard input, and then the device of each host */
static int hosts;

static void fail(const char *action) {
    fprintf(stderr, "delay-line: cannot %s: %s\n", action, strerror(errno));
    exit(1);
}

static int64_t now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec * 1000000000LL + time.tv_nsec;
}

/* Returns the descriptor of the host's namespace. */
static int create_host(int host) {
    if (unshare(CLONE_NEWNET)) fail("create a network namespace");
    int device = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
    if (device < 0) fail("open /dev/net/tun");
    struct ifreq request = {.ifr_name = "wan0", .ifr_flags = IFF_TUN | IFF_NO_PI | IFF_VNET_HDR};
    if (ioctl(device, TUNSETIFF, &request)) fail("create a TUN device");
    /* With segmentation offload, one system call moves up to 64 KB, while TCP still counts segments of the normal size. */
    if (ioctl(device, TUNSETOFFLOAD, TUN_F_CSUM | TUN_F_TSO4)) fail("enable segmentation offload");
    inputs[host] = (struct pollfd) {.fd = device, .events = POLLIN};
    int namespace = open("/proc/self/ns/net", O_RDONLY);
    if (namespace < 0) fail("open /proc/self/ns/net");
    return namespace;
}

static void receive(int from) {
    static unsigned char buffer[IP_HEADER + 65536];
    for (int i = 0; i < READS_PER_TURN; i++) {
        ssize_t length = read(inputs[from].fd, buffer, sizeof buffer);
        if (length < 0) return;
        if (length < (ssize_t) IP_HEADER + 20 || buffer[IP_HEADER] >> 4 != 4) continue;
        int to = buffer[IP_HEADER + 19];
        if (to < 1 || to > hosts) continue;
        struct link *link = &links[from][to];
        if (link->min < 0 || link->queued > MAX_QUEUED_BYTES) continue;
        struct packet *packet = malloc(sizeof *packet + length);
        if (!packet) fail("allocate a packet");
        packet->next = NULL;
        packet->due = now() + 1000 * (link->min + random() % (link->max - link->min + 1));
        packet->length = length;
        memcpy(packet->bytes, buffer, length);
        *(link->first ? &link->last->next : &link->first) = packet;
        link->last = packet;
        link->queued += length;
    }
}

/* Delivers the packets that are due, and returns when the next one is. */
static int64_t deliver(void) {
    int64_t time = now(), next = time + 1000000000;
    for (int from = 1; from <= hosts; from++) {
        for (int to = 1; to <= hosts; to++) {
            struct link *link = &links[from][to];
            while (link->first && link->first->due <= time) {
                struct packet *packet = link->first;
                /* EIO means that the device is down, which loses the packet as a real network would. */
                if (write(inputs[to].fd, packet->bytes, packet->length) < 0 && errno != EIO) fail("deliver a packet");
                link->first = packet->next;
                link->queued -= packet->length;
                free(packet);
            }
            if (link->first && link->first->due < next) next = link->first->due;
        }
    }
    return next;
}

static void command(void) {
    char line[80];
    int from, to;
    long min, max;
    if (!fgets(line, sizeof line, stdin)) exit(0);
    errno = EINVAL;
    if (sscanf(line, "%d %d %ld %ld", &from, &to, &min, &max) != 4) fail("parse the command");
    if (from < 1 || from > hosts || to < 1 || to > hosts || max < min) fail("set the link");
    links[from][to].min = min;
    links[from][to].max = max;
    puts("ok");
}

int main(int count, char **arguments) {
    hosts = count == 2 ? atoi(arguments[1]) : 0;
    errno = EINVAL;
    if (hosts < 1 || hosts > MAX_HOSTS) fail("read the number of hosts");
    setvbuf(stdin, NULL, _IONBF, 0);
    setvbuf(stdout, NULL, _IOLBF, 0);
    /* A network does not compete with the servers for a CPU. Without the privilege, the calibration shows the extra delay. */
    sched_setscheduler(0, SCHED_FIFO, &(struct sched_param) {.sched_priority = 1});
    prctl(PR_SET_TIMERSLACK, 1);
    inputs[0] = (struct pollfd) {.fd = STDIN_FILENO, .events = POLLIN};
    for (int host = 1; host <= hosts; host++) printf("%d%c", create_host(host), host < hosts ? ' ' : '\n');
    for (;;) {
        int64_t wait = deliver();
        wait -= now();
        if (wait < 0) wait = 0;
        struct timespec timeout = {wait / 1000000000, wait % 1000000000};
        if (ppoll(inputs, hosts + 1, &timeout, NULL) <= 0) continue;
        if (inputs[0].revents) command();
        for (int host = 1; host <= hosts; host++) {
            if (inputs[host].revents) receive(host);
        }
    }
}
