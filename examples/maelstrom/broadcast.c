// A broadcast node in C, without a library: it answers clients, and tells every 100 ms each other node what it has not
// acknowledged yet. With the argument "store" it keeps its messages in a file. With "hub" all gossip goes through the first
// node, and a number replaces the 100 ms.
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define MOST 4096
static char me[32], peers[64][32];
static int count, seen[MOST], total, acked[64], stores, hub, interval = 100;  // acked[i]: how many of seen[] the peer i has
static unsigned char known[1 << 20];
static FILE *file;

static long number(const char *line, const char *key) {
    const char *at = strstr(line, key);
    return at ? atol(at + strlen(key)) : -1;
}
static void word(const char *line, const char *key, char *to) {
    const char *at = strstr(line, key);
    for (at = at ? at + strlen(key) : ""; *at && *at != '"'; at++) *to++ = *at;
    *to = 0;
}
static void learn(long value, int isNew) {
    if (value < 0 || value >= (1 << 20) || known[value] || total == MOST) return;
    known[value] = 1;
    seen[total++] = value;
    if (stores && isNew) fprintf(file, "%ld\n", value);
}
static void list(int from) {
    for (int i = from; i < total; i++) printf("%s%d", i > from ? "," : "", seen[i]);
}
static void handle(char *line) {
    char from[32], type[32];
    word(line, "\"src\":\"", from);
    word(line, "\"type\":\"", type);
    long id = number(line, "\"msg_id\":");
    if (!strcmp(type, "init")) {
        word(line, "\"node_id\":\"", me);
        char *at = strstr(line, "\"node_ids\":[") + 11;
        while (*at == '[' || *at == ',') {
            char *to = peers[count++];
            for (at += 2; *at != '"'; at++) *to++ = *at;
            at++;
        }
        fprintf(stderr, "%s starts with %d messages\n", me, total);
    } else if (!strcmp(type, "broadcast")) {
        learn(number(line, "\"message\":"), 1);
    } else if (!strcmp(type, "gossip")) {
        for (char *at = strstr(line, "\"values\":[") + 9; *at == '[' || *at == ','; ) learn(strtol(at + 1, &at, 10), 1);
    } else if (!strcmp(type, "gossip_ok")) {
        for (int i = 0; i < count; i++) if (!strcmp(peers[i], from) && number(line, "\"have\":") > acked[i]) acked[i] = number(line, "\"have\":");
        return;
    }
    if (stores) { fflush(file); fsync(fileno(file)); }
    printf("{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%ld", me, from, type, id);
    if (!strcmp(type, "read")) { printf(",\"messages\":["); list(0); printf("]"); }
    if (!strcmp(type, "gossip")) printf(",\"have\":%ld", number(line, "\"upto\":"));
    printf("}}\n");
    fflush(stdout);
}
static long now(void) {
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return t.tv_sec * 1000 + t.tv_nsec / 1000000;
}
int main(int argc, char **argv) {
    static char buffer[1 << 16];
    int length = 0;
    for (int i = 1; i < argc; i++) {
        stores |= !strcmp(argv[i], "store");
        hub |= !strcmp(argv[i], "hub");
        if (atoi(argv[i])) interval = atoi(argv[i]);
    }
    if (stores) {
        file = fopen("/messages", "a+");
        if (!file) { perror("messages"); return 1; }
        rewind(file);
        for (long value; fscanf(file, "%ld", &value) == 1; ) learn(value, 0);
    }
    for (long next = now() + interval;;) {
        struct pollfd in = {0, POLLIN, 0};
        long wait = next - now();
        if (poll(&in, 1, wait > 0 ? wait : 0) > 0) {
            int got = read(0, buffer + length, sizeof buffer - length - 1);
            if (got <= 0) return 0;
            length += got;
            buffer[length] = 0;
            for (char *end; (end = strchr(buffer, '\n')); ) {
                *end = 0;
                handle(buffer);
                length -= end + 1 - buffer;
                memmove(buffer, end + 1, length + 1);
            }
        }
        if (now() >= next) {
            next = now() + interval;
            for (int i = 0; i < count; i++) {
                if (!strcmp(peers[i], me) || acked[i] >= total || (hub && i > 0 && strcmp(peers[0], me))) continue;
                printf("{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"gossip\",\"msg_id\":1,\"upto\":%d,\"values\":[", me, peers[i], total);
                list(acked[i]);
                printf("]}}\n");
            }
            fflush(stdout);
        }
    }
}
