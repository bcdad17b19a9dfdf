// Timers that a program reads as files. Each is really an eventfd, to which the supervisor adds the expirations.
#include "supervisor.h"

#include <sys/timerfd.h>

#define ID_LABEL "eventfd-id:"

typedef struct Timer {
    struct Timer *next;
    // The program's descriptor, the supervisor's copy, and the kernel's ID of the eventfd.
    char process[16];
    int file, copy, id;
    bool is_wall;
    int64_t at, interval;
} Timer;

static Timer *timers;

static Outcome create_timer(Thread *t) {
    long file = perform(t, SYS_eventfd2, (uint64_t[6]){0, t->arg[1]});
    if (file < 0) return respond(t, file);
    Timer *added = resize(NULL, sizeof *added);
    *added = (Timer){.next = timers, .file = file, .copy = MUST(borrow(t, file)), .is_wall = is_wall_clock(t->arg[0]), .at = FOREVER};
    snprintf(added->process, sizeof added->process, "%d", find_thread(t->process)->real_id);
    added->id = describe_descriptor("self", added->copy, ID_LABEL);
    timers = added;
    return respond(t, file);
}

Outcome use_timerfd(Thread *t) {
    if (t->number == SYS_timerfd_create) return create_timer(t);
    int copy = borrow(t, t->arg[0]), id = describe_descriptor("self", copy, ID_LABEL);
    close(copy);
    Timer *timer = timers;
    while (timer && timer->id != id) timer = timer->next;
    if (!timer) return respond(t, copy < 0 ? -EBADF : -EINVAL);
    bool sets = t->number == SYS_timerfd_settime;
    uint64_t current_at = t->arg[sets ? 3 : 1];
    int64_t value = peek_time(t, t->arg[2] + sizeof(struct timespec), 1), interval = peek_time(t, t->arg[2], 1);
    if (current_at) {
        poke_time(t, current_at, timer->interval, 1);
        poke_time(t, current_at + sizeof(struct timespec), timer->at == FOREVER || timer->at < now ? 0 : timer->at - now, 1);
    }
    if (!sets) return respond(t, 0);
    // Setting a timer discards its expirations.
    if (poll(&(struct pollfd){timer->copy, POLLIN, 0}, 1, 0) > 0) MUST(read(timer->copy, &(uint64_t){0}, sizeof(uint64_t)));
    int64_t origin = !(t->arg[1] & TFD_TIMER_ABSTIME) ? now : timer->is_wall ? -wall_offset : 0;
    timer->at = value && value != FOREVER ? origin + value : FOREVER;
    timer->interval = interval == FOREVER ? 0 : interval;
    return respond(t, 0);
}

int64_t expire_timerfds(void) {
    int64_t next = FOREVER;
    for (Timer **link = &timers, *timer; (timer = *link);) {
        // The copy would keep a closed timer alive.
        if (timer->at <= now && describe_descriptor(timer->process, timer->file, ID_LABEL) != timer->id) {
            *link = timer->next;
            close(timer->copy);
            free(timer);
            continue;
        }
        if (timer->at <= now) {
            uint64_t count = 1 + (timer->interval ? (now - timer->at) / timer->interval : 0);
            MUST(write(timer->copy, &count, sizeof count));
            timer->at = timer->interval ? timer->at + (int64_t)count * timer->interval : FOREVER;
        }
        if (timer->at < next) next = timer->at;
        link = &timer->next;
    }
    return next;
}
