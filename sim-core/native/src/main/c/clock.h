// The clock of a node. It lives in memory that the supervisor shares with all processes, so that they can read it without a stop.
#pragma once
#include <stdbool.h>
#include <stdint.h>

// The address of the vDSO in each process, below the kernel's usual mappings. The clock follows it, and then some scratch space.
#ifdef __aarch64__
#define VDSO_ADDRESS 0x7000000000UL
#else
#define VDSO_ADDRESS 0x7e0000000000UL
#endif
#define VDSO_BYTES 4096

// Reading a clock takes this many nanoseconds, so that a loop that waits for the clock ends.
#define CLOCK_READ_TIME 20

typedef struct {
    // The monotonic clock, and the difference of the wall clock from it, in nanoseconds.
    int64_t monotonic, offset;
    uint64_t reads;
} Clock;

// Returns whether an ID is CLOCK_REALTIME, CLOCK_REALTIME_COARSE or CLOCK_TAI.
static inline bool is_wall_clock(int id) { return id == 0 || id == 5 || id == 11; }

// Returns whether an ID is CLOCK_PROCESS_CPUTIME_ID, CLOCK_THREAD_CPUTIME_ID or the clock of a given process or thread.
static inline bool is_cpu_time(int id) { return id < 0 || id == 2 || id == 3; }

// Only reading a clock takes CPU time, so that a loop that waits for CPU time ends.
static inline int64_t time_on(const Clock *clock, int id) {
    return is_cpu_time(id) ? (int64_t)clock->reads * CLOCK_READ_TIME : clock->monotonic + (is_wall_clock(id) ? clock->offset : 0);
}
