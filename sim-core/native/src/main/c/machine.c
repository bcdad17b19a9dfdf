// What a program can learn about its machine: clocks, random bytes, the kernel's version, memory and limits.
#include "supervisor.h"

#include <sys/random.h>
#include <sys/resource.h>
#include <sys/shm.h>
#include <sys/sysinfo.h>
#include <sys/time.h>
#include <sys/times.h>
#include <sys/uio.h>
#include <sys/utsname.h>
#include <time.h>

// /proc/meminfo has the same size.
#define MEMORY_BYTES (4UL << 30)

// Only one thread runs at a time. With more processors, runtimes would spend their time passing work between threads.
#define ONE_PROCESSOR 1

// The kernel's structure, without the padding that the C library adds.
#define RUSAGE_BYTES 144
#define SYSINFO_BYTES 112

// The build generates this from vdso/vdso.c.
static const unsigned char VDSO[VDSO_BYTES] = {
#include "vdso.inc"
};

Scratch *scratch;
int clock_segment;
uint64_t random_state;

void create_clock(void) {
    clock_segment = MUST(shmget(IPC_PRIVATE, VDSO_BYTES + sizeof *scratch, 0700));
    char *memory = shmat(clock_segment, NULL, 0);
    // The segment now disappears with its last process. Until then, new processes can attach it.
    MUST(shmctl(clock_segment, IPC_RMID, NULL));
    memcpy(memory, VDSO, VDSO_BYTES);
    scratch = (Scratch *)(memory + VDSO_BYTES);
}

uint64_t address_in_program(const void *member) { return VDSO_ADDRESS + VDSO_BYTES + ((const char *)member - (const char *)scratch); }

// SplitMix64.
uint64_t next_random(void) {
    uint64_t z = random_state += 0x9e3779b97f4a7c15;
    z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
    z = (z ^ z >> 27) * 0x94d049bb133111eb;
    return z ^ z >> 31;
}

int64_t read_clock(void) { return now += CLOCK_READ_TIME; }

long poke_random(Thread *t, uint64_t address, size_t bytes) {
    uint64_t words[512];
    size_t done = 0;
    while (done < bytes) {
        size_t count = bytes - done < sizeof words ? bytes - done : sizeof words;
        for (size_t i = 0; i * sizeof *words < count; i++) words[i] = next_random();
        ssize_t written = process_vm_writev(t->id, &(struct iovec){words, count}, 1, &(struct iovec){(void *)(address + done), count}, 1, 0);
        if (written <= 0) return done ? (long)done : -EFAULT;
        done += written;
    }
    return done;
}

static int64_t time_of(clockid_t clock) {
    read_clock();
    if (is_cpu_time(clock)) scratch->clock.reads++;
    return time_on(&scratch->clock, clock);
}

Outcome describe_machine(Thread *t) {
    const uint64_t *arg = t->arg;
    switch (t->number) {
    case SYS_clock_gettime: poke_time(t, arg[1], time_of(arg[0]), 1); break;
    case SYS_clock_getres: poke_time(t, arg[1], 1, 1); break;
    case SYS_gettimeofday:
        poke_time(t, arg[0], time_of(CLOCK_REALTIME), MICROSECOND);
        poke_zeros(t, arg[1], sizeof(struct timezone));
        break;
    case SYS_time: {
        int64_t seconds = time_of(CLOCK_REALTIME) / SECOND;
        poke(t, arg[0], &seconds, sizeof seconds);
        return respond(t, seconds);
    }
    case SYS_times:
        poke_zeros(t, arg[0], sizeof(struct tms));
        return respond(t, read_clock() / TICK);
    case SYS_getrandom:
        if ((unsigned)arg[2] & ~(GRND_NONBLOCK | GRND_RANDOM | GRND_INSECURE)) return respond(t, -EINVAL);
        return respond(t, poke_random(t, arg[0], arg[1]));
    case SYS_getrusage: poke_zeros(t, arg[1], RUSAGE_BYTES); break;
    case SYS_getcpu:
        poke_zeros(t, arg[0], sizeof(int));
        poke_zeros(t, arg[1], sizeof(int));
        break;
    case SYS_sched_getaffinity:
        poke(t, arg[2], &(long){ONE_PROCESSOR}, sizeof(long));
        return respond(t, sizeof(long));
    case SYS_sysinfo: {
        struct sysinfo info = {.uptime = now / SECOND, .totalram = MEMORY_BYTES, .freeram = MEMORY_BYTES / 2, .procs = 1, .mem_unit = 1};
        poke(t, arg[0], &info, SYSINFO_BYTES);
        break;
    }
    case SYS_uname: {
        struct utsname name = {.sysname = "Linux", .release = KERNEL_RELEASE, .version = "#1 SMP", .machine = MACHINE};
        strcpy(name.nodename, host_name);
        poke(t, arg[0], &name, sizeof name);
        break;
    }
    }
    return respond(t, 0);
}

// The kernel keeps the limits that the sandbox has set. The other limits are infinite.
Outcome resource_limit(Thread *t) {
    bool is_combined = t->number == SYS_prlimit64;
    int resource = t->arg[is_combined];
    uint64_t wanted_at = is_combined ? t->arg[2] : t->number == SYS_setrlimit ? t->arg[1] : 0;
    uint64_t current_at = is_combined ? t->arg[3] : t->number == SYS_getrlimit ? t->arg[1] : 0;
    const Thread *target = is_combined && (pid_t)t->arg[0] ? find_thread(actual_id(t->arg[0])) : t;
    if (!target) return respond(t, -ESRCH);
    if (resource < 0 || resource >= RLIM_NLIMITS) return respond(t, -EINVAL);
    if (resource == RLIMIT_NOFILE || resource == RLIMIT_STACK || resource == RLIMIT_CORE) {
        return respond(t, perform(t, SYS_prlimit64, (uint64_t[6]){target->id, resource, wanted_at, current_at}));
    }
    struct rlimit wanted;
    bool would_have_effect = resource == RLIMIT_AS || resource == RLIMIT_DATA || resource == RLIMIT_FSIZE || resource == RLIMIT_NPROC;
    if (would_have_effect && wanted_at && peek(t, wanted_at, &wanted, sizeof wanted) && wanted.rlim_cur != RLIM_INFINITY) {
        report_ignored("a limit on memory, file size or processes");
    }
    poke(t, current_at, &(struct rlimit){RLIM_INFINITY, RLIM_INFINITY}, sizeof wanted);
    return respond(t, 0);
}

Outcome set_alarm(Thread *t) {
    Thread *leader = find_thread(t->process);
    int64_t left = leader->alarm_at == FOREVER || leader->alarm_at < now ? 0 : leader->alarm_at - now;
    if (t->number == SYS_alarm) {
        unsigned seconds = t->arg[0];
        leader->alarm_at = seconds ? now + seconds * SECOND : FOREVER;
        leader->alarm_interval = 0;
        return respond(t, (left + SECOND - 1) / SECOND);
    }
    uint64_t current_at = t->arg[t->number == SYS_getitimer ? 1 : 2];
    // Computing takes no time, so the timers for CPU time never expire.
    poke_zeros(t, current_at, sizeof(struct itimerval));
    if (t->arg[0] != ITIMER_REAL) return respond(t, 0);
    if (current_at) {
        poke_time(t, current_at, leader->alarm_interval, MICROSECOND);
        poke_time(t, current_at + sizeof(struct timeval), left, MICROSECOND);
    }
    if (t->number == SYS_setitimer) {
        int64_t delay = peek_time(t, t->arg[1] + sizeof(struct timeval), MICROSECOND), interval = peek_time(t, t->arg[1], MICROSECOND);
        leader->alarm_at = delay && delay != FOREVER ? now + delay : FOREVER;
        leader->alarm_interval = interval == FOREVER ? 0 : interval;
    }
    return respond(t, 0);
}
