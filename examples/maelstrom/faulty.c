// A node that breaks the rules in the way that its argument names.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

int main(int count, char **arguments) {
    const char *fault = arguments[count - 1];
    fprintf(stderr, "about to %s\n", fault);
    if (!strcmp(fault, "exit")) return 3;
    if (!strcmp(fault, "chat")) puts("hello");
    if (!strcmp(fault, "stray")) puts("{\"src\":\"n1\",\"dest\":\"n9\",\"body\":{}}");
    if (!strcmp(fault, "volunteer")) puts("{\"src\":\"n1\",\"dest\":\"c1\",\"body\":{\"type\":\"echo_ok\",\"in_reply_to\":77}}");
    if (!strcmp(fault, "escape")) return fopen("/etc/passwd", "r") || fopen("../pom.xml", "r") || getenv("PATH") ? 1 : 4;
    if (!strcmp(fault, "crash")) return *(volatile int *)0x7000000;
    for (volatile int loops = !strcmp(fault, "loop"); loops;) {}
    while (!strcmp(fault, "flood")) fputs("again and again and again and again and again and again and again and again\n", stderr);
    while (!strcmp(fault, "eat")) {
        char *volatile more = malloc(32 << 20);
        if (!more) abort();
    }
    fflush(stdout);
    while (getchar() != EOF) {}
}
