// The functions through which C libraries and Go read clocks. This library replaces the kernel's vDSO in each process.
#include "../clock.h"

#include <asm/unistd.h>

#define SECOND 1000000000

// One read in this many is a system call, so that the supervisor can interrupt a loop that only reads the clock.
#define READS_PER_CALL 256

#ifdef __aarch64__
#define __vdso_clock_gettime __kernel_clock_gettime
#define __vdso_gettimeofday __kernel_gettimeofday

static void stop(void) {
    __asm__ volatile("mov x8, %0; mov x0, 0; mov x1, 0; svc 0" : : "i"(__NR_getcpu) : "x0", "x1", "x8", "memory");
}
#else
static void stop(void) {
    long number = __NR_getcpu;
    __asm__ volatile("syscall" : "+a"(number) : "D"(0L), "S"(0L) : "rcx", "r11", "memory");
}
#endif

static int64_t read_clock(int id) {
    Clock *clock = (Clock *)(VDSO_ADDRESS + VDSO_BYTES);
    if (++clock->reads % READS_PER_CALL == 0) stop();
    clock->monotonic += CLOCK_READ_TIME;
    return time_on(clock, id);
}

int __vdso_clock_gettime(int id, int64_t *result) {
    int64_t time = read_clock(id);
    result[0] = time / SECOND;
    result[1] = time % SECOND;
    return 0;
}

int __vdso_gettimeofday(int64_t *result, int64_t *zone) {
    int64_t time = read_clock(0);
    if (result) {
        result[0] = time / SECOND;
        result[1] = time % SECOND / 1000;
    }
    if (zone) *zone = 0;
    return 0;
}

int64_t __vdso_time(int64_t *result) {
    int64_t seconds = read_clock(0) / SECOND;
    if (result) *result = seconds;
    return seconds;
}
