/*
 * Delays, limits or drops the IPv4 packets between hosts. It replaces netem, which many kernels lack.
 *
 * Usage: link_emulator DEVICE. The program creates this TUN device, prints "ready", and writes each packet that is routed to the
 * device back to it. The third byte of an address identifies its host. Each line of the standard input sets one direction of a link:
 *
 *   FROM TO DELAY_MILLIS KBIT_PER_SECOND      a rate of 0 is unlimited, and a negative rate drops all packets
 *
 * The program exits at the end of its input.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <poll.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

#define HOSTS 10
#define MILLIS 1000000LL
#define SECONDS 1000000000LL
/* Like a router, a limited link drops the packets that would wait longer than this. */
#define MAX_BACKLOG (250 * MILLIS)

struct packet {
    struct packet *next;
    int64_t due;
    size_t size;
    unsigned char bytes[];
};

static struct link {
    int delay_millis, kbit;
    int64_t busy_until;
    struct packet *first, *last;
} links[HOSTS * HOSTS];

static int64_t now_nanos(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * SECONDS + now.tv_nsec;
}

static void enqueue(const unsigned char *bytes, size_t size) {
    if (size < 20 || bytes[0] >> 4 != 4 || bytes[14] >= HOSTS || bytes[18] >= HOSTS) return;
    struct link *link = &links[bytes[14] * HOSTS + bytes[18]];
    int64_t now = now_nanos();
    if (link->kbit < 0 || link->busy_until - now > MAX_BACKLOG) return;
    if (link->busy_until < now) link->busy_until = now;
    if (link->kbit > 0) link->busy_until += (int64_t) size * 8 * MILLIS / link->kbit;
    struct packet *packet = malloc(sizeof *packet + size);
    if (packet == NULL) return;
    packet->next = NULL;
    packet->due = link->busy_until + link->delay_millis * MILLIS;
    packet->size = size;
    memcpy(packet->bytes, bytes, size);
    if (link->first == NULL) link->first = packet;
    else link->last->next = packet;
    link->last = packet;
}

/* Sends the packets that are due, and returns the time until the next one. */
static int64_t deliver(int device) {
    int64_t now = now_nanos(), wait = SECONDS;
    for (struct link *link = links; link < links + HOSTS * HOSTS; link++) {
        while (link->first != NULL && link->first->due <= now) {
            struct packet *packet = link->first;
            link->first = packet->next;
            if (write(device, packet->bytes, packet->size) < 0) perror("link_emulator: write");
            free(packet);
        }
        if (link->first != NULL && link->first->due - now < wait) wait = link->first->due - now;
    }
    return wait;
}

static int read_setting(void) {
    char line[80];
    unsigned from, to;
    int delay_millis, kbit;
    if (fgets(line, sizeof line, stdin) == NULL) return 0;
    if (sscanf(line, "%u %u %d %d", &from, &to, &delay_millis, &kbit) != 4 || from >= HOSTS || to >= HOSTS) return 0;
    links[from * HOSTS + to].delay_millis = delay_millis;
    links[from * HOSTS + to].kbit = kbit;
    return 1;
}

int main(int count, char **arguments) {
    struct ifreq request = {.ifr_flags = IFF_TUN | IFF_NO_PI};
    if (count != 2) return 2;
    strncpy(request.ifr_name, arguments[1], IFNAMSIZ - 1);
    int device = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
    if (device < 0 || ioctl(device, TUNSETIFF, &request) < 0) {
        perror("link_emulator: cannot create the TUN device");
        return 1;
    }
    /* poll would not see the lines in a buffer. */
    setvbuf(stdin, NULL, _IONBF, 0);
    puts("ready");
    fflush(stdout);
    for (;;) {
        int64_t wait = deliver(device);
        struct timespec timeout = {wait / SECONDS, wait % SECONDS};
        struct pollfd inputs[] = {{device, POLLIN, 0}, {STDIN_FILENO, POLLIN, 0}};
        ppoll(inputs, 2, &timeout, NULL);
        if (inputs[1].revents != 0 && !read_setting()) return 0;
        unsigned char bytes[2048];
        ssize_t size;
        for (int batch = 0; batch < 64 && (size = read(device, bytes, sizeof bytes)) > 0; batch++) enqueue(bytes, (size_t) size);
    }
}
