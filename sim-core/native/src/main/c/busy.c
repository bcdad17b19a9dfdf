// Lets virtual time pass while a program makes calls without waiting, and reports a program that never waits again.
#include "supervisor.h"

// After this many calls in one turn, a millisecond passes. So a node that polls cannot stop the simulation.
#define CALLS_PER_MILLISECOND 20000

// A series of calls without a wait becomes slow at this length, so that a loop soon reaches its deadline or its verdict.
#define FAST_CALLS 100000
#define SLOW_CALLS_PER_PAUSE 200
#define SLOW_PAUSE (5 * MILLISECOND)

// A change of a file is a wait only if it takes this long, because a real program leaves it to the page cache.
#define SLOW_CHANGE MILLISECOND
// An interactive program is never slowed, and loops at this length. A run may have dozens of them, so waiting longer is too slow.
#define INTERACTIVE_CALLS 200000

static int64_t series_calls, recent_calls;
static int64_t paused_until, change_started, turn_ended;

// The virtual time for which the series has been slow.
static int64_t slow_time;

static bool is_slow(void) { return series_calls >= FAST_CALLS && !is_interactive; }

static bool is_over_budget(void) { return recent_calls > (is_slow() ? SLOW_CALLS_PER_PAUSE : CALLS_PER_MILLISECOND); }

bool pause_if_busy(Thread *t) {
    recent_calls++;
    if (!is_over_budget() || t->is_retry) return false;
    t->deadline = paused_until = now + (is_slow() ? SLOW_PAUSE : MILLISECOND);
    park(t);
    t->was_parked = false;
    return true;
}

void note_change_started(void) { change_started = now; }

bool end_turn(void) {
    bool was_stopped = is_over_budget();
    bool is_writing = changing && now - change_started < SLOW_CHANGE;
    if (!was_stopped && !is_writing && now >= paused_until) {
        series_calls = recent_calls = slow_time = 0;
    } else if (is_slow()) {
        // After a longer gap, a fault has paused the node.
        bool was_reported = slow_time > SECOND;
        slow_time += now - turn_ended < 2 * SLOW_PAUSE ? now - turn_ended : SLOW_PAUSE;
        if (slow_time > loop_seconds * SECOND) report_loop(NULL);
        // A test may fail before the loop reaches its verdict.
        if (slow_time > SECOND && !was_reported) send_frame((Frame){.type = BUSY}, "");
        if (was_stopped || !is_writing) recent_calls = 0;
    } else {
        series_calls += recent_calls;
        if (is_interactive && was_stopped && series_calls > INTERACTIVE_CALLS) report_loop(NULL);
        recent_calls = 0;
    }
    turn_ended = now;
    return was_stopped;
}
