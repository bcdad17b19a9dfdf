// The channel to the simulator: frames on standard input and output.
#include "supervisor.h"

#include <stdarg.h>

static char pending[1 << 16];
static size_t pending_length;

static void write_fully(const char *bytes, size_t length) {
    while (length) {
        ssize_t written = write(STDOUT_FILENO, bytes, length);
        if (written < 0 && errno != EINTR) leave();
        if (written > 0) {
            bytes += written;
            length -= written;
        }
    }
}

static void read_fully(void *to, size_t length) {
    for (char *next = to; length;) {
        size_t count = fread(next, 1, length, stdin);
        if (count < length && (feof(stdin) || errno != EINTR)) leave();
        clearerr(stdin);
        next += count;
        length -= count;
    }
}

void flush_frames(void) {
    write_fully(pending, pending_length);
    pending_length = 0;
}

static void append(const void *bytes, size_t length) {
    if (pending_length + length > sizeof pending) flush_frames();
    if (length > sizeof pending) {
        write_fully(bytes, length);
    } else if (length) {
        memcpy(pending + pending_length, bytes, length);
        pending_length += length;
    }
}

void send_frame(Frame frame, const void *data) {
    append(&frame, sizeof frame);
    append(data, frame.length);
}

char *receive_frame(Frame *frame) {
    static char *data;
    static int64_t capacity;
    read_fully(frame, sizeof *frame);
    if (frame->length >= capacity) {
        capacity = frame->length + 1;
        data = resize(data, capacity);
    }
    read_fully(data, frame->length);
    data[frame->length] = 0;
    return data;
}

void fail(const char *format, ...) {
    char message[PATH_MAX];
    va_list values;
    va_start(values, format);
    vsnprintf(message, sizeof message, format, values);
    va_end(values);
    send_frame((Frame){.type = FAILED, .length = strlen(message)}, message);
    flush_frames();
    leave();
}

void report_weakness(const char *text) {
    send_frame((Frame){.type = WEAKNESS, .length = strlen(text)}, text);
    flush_frames();
}

long require(long result, const char *call) {
    if (result < 0) fail("%s: %s", call, strerror(errno));
    return result;
}

void *resize(void *memory, size_t bytes) {
    void *resized = realloc(memory, bytes ? bytes : 1);
    if (!resized) fail("the supervisor is out of memory");
    return resized;
}
