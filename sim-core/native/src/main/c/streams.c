// The supervisor's ends of the program's connections and of its standard files. Each side sends only as many bytes as the other has granted, so a slow
// reader slows its writer down.
#include "supervisor.h"

#include <sys/socket.h>

// The first credit of each side. Streams.java has the same value.
#define WINDOW_BYTES 65536

typedef struct Stream {
    struct Stream *next;
    int id, file, filler;
    pid_t connecting;
    bool is_open, has_ended, must_end;
    int64_t credit;
    // The bytes that the program's socket has not taken yet.
    char *pending;
    size_t pending_length;
} Stream;

static Stream *streams;
bool is_interactive, has_nonblocking_console;

// The supervisor's ends of standard output and standard error. The first is -1 if both go to the second.
static int outputs[2] = {-1, -1};

// The stream to standard input, and the bytes for it that arrive before the program starts.
static Stream input = {.file = -1};

// The errors of failed attempts to connect, by stream.
static unsigned char *connect_errors;
static int connect_error_count;

static char buffer[WINDOW_BYTES];

// Creates a pipe, gets the program's end, and returns the supervisor's end.
static int create_pipe(int *program, bool is_input) {
    int ends[2];
    MUST(pipe2(ends, O_CLOEXEC | (has_nonblocking_console ? O_NONBLOCK : 0)));
    MUST(fcntl(ends[is_input], F_SETFL, O_NONBLOCK));
    *program = ends[!is_input];
    return ends[is_input];
}

void create_console(int files[3]) {
    outputs[1] = create_pipe(&files[STDERR_FILENO], false);
    if (is_interactive) {
        outputs[0] = create_pipe(&files[STDOUT_FILENO], false);
        input.file = create_pipe(&files[STDIN_FILENO], true);
    } else {
        files[STDOUT_FILENO] = files[STDERR_FILENO];
        files[STDIN_FILENO] = MUST(open("/dev/null", O_RDONLY | O_CLOEXEC));
    }
}

void add_stream(int id, int file, bool is_open, int filler, pid_t connecting) {
    Stream *added = resize(NULL, sizeof *added), **last = &streams;
    *added = (Stream){.id = id, .file = file, .is_open = is_open, .filler = filler, .connecting = connecting, .credit = WINDOW_BYTES};
    while (*last) last = &(*last)->next;
    *last = added;
}

static void remove_stream(Stream *stream) {
    Stream **link = &streams;
    while (*link != stream) link = &(*link)->next;
    *link = stream->next;
    close(stream->file);
    free(stream->pending);
    free(stream);
}

int take_connect_error(int id) {
    if (id < 0 || id >= connect_error_count) return 0;
    int error = connect_errors[id];
    connect_errors[id] = 0;
    return error;
}

static void finish_connect(Stream *stream, int error) {
    Thread *t = find_thread(stream->connecting);
    if (t) {
        respond(t, -error);
        t->state = READY;
    } else if (error) {
        if (stream->id >= connect_error_count) {
            int count = 2 * stream->id;
            connect_errors = resize(connect_errors, count);
            memset(connect_errors + connect_error_count, 0, count - connect_error_count);
            connect_error_count = count;
        }
        connect_errors[stream->id] = error;
    } else if (stream->filler) {
        recv(stream->file, buffer, stream->filler, 0);
    }
    stream->is_open = true;
}

static bool deliver(Stream *stream) {
    ssize_t sent = stream->pending_length ? write(stream->file, stream->pending, stream->pending_length) : 0;
    if (sent > 0) {
        stream->pending_length -= sent;
        memmove(stream->pending, stream->pending + sent, stream->pending_length);
        if (stream != &input) send_frame((Frame){.type = CREDIT, .id = stream->id, .first = sent}, NULL);
    }
    bool ends = stream->must_end && !stream->pending_length;
    if (ends) {
        shutdown(stream->file, SHUT_WR);
        stream->must_end = false;
    }
    return sent > 0 || ends;
}

void deliver_streams(void) {
    deliver(&input);
    for (Stream *each = streams; each; each = each->next) deliver(each);
}

void handle_stream_frame(Frame frame, const char *data) {
    Stream *stream = frame.id ? streams : &input;
    while (stream && stream->id != frame.id) stream = stream->next;
    if (!stream) return;
    switch (frame.type) {
    case CONNECTED: finish_connect(stream, 0); break;
    case CREDIT: stream->credit += frame.first; break;
    case END: stream->must_end = true; break;
    case BYTES:
        stream->pending = resize(stream->pending, stream->pending_length + frame.length);
        memcpy(stream->pending + stream->pending_length, data, frame.length);
        stream->pending_length += frame.length;
        break;
    case CLOSE:
        if (!stream->is_open) finish_connect(stream, frame.first);
        deliver(stream);
        remove_stream(stream);
        break;
    }
}

// Forwards what the program has written, and removes the stream if the program has closed its socket.
static bool collect(Stream *stream, bool is_closed) {
    bool has_moved = false;
    // The kernel keeps the bytes of a closed socket, so they need no credit.
    while (stream->is_open && !stream->has_ended && (stream->credit > 0 || is_closed)) {
        ssize_t count = read(stream->file, buffer, sizeof buffer);
        if (count < 0 && errno == ECONNRESET) continue;
        if (count < 0) break;
        hash_bytes(buffer, count);
        send_frame((Frame){.type = count ? BYTES : END, .id = stream->id, .length = count}, buffer);
        stream->credit -= count;
        stream->has_ended = !count;
        has_moved = true;
        // The socket is probably empty, and the next poll will show if it is not.
        if (count < WINDOW_BYTES && !is_closed) break;
    }
    if (is_closed) {
        send_frame((Frame){.type = CLOSE, .id = stream->id}, NULL);
        if (!stream->is_open) finish_connect(stream, ECONNABORTED);
        remove_stream(stream);
    }
    return has_moved;
}

bool pump_streams(void) {
    static struct pollfd *files;
    size_t count = 0;
    for (const Stream *each = streams; each; each = each->next) count++;
    static size_t capacity;
    if (count + 2 > capacity) files = resize(files, (capacity = 2 * count + 2) * sizeof *files);
    struct pollfd *file = files;
    for (int i = 0; i < 2; i++) *file++ = (struct pollfd){outputs[i], POLLIN, 0};
    for (const Stream *each = streams; each; each = each->next) *file++ = (struct pollfd){each->file, POLLIN, 0};
    while (poll(files, count + 2, 0) < 0 && errno == EINTR) {}

    bool has_moved = deliver(&input);
    // The log comes first, because it may explain a wrong message.
    for (int i = 1; i >= 0; i--) {
        ssize_t length = files[i].revents ? read(outputs[i], buffer, sizeof buffer) : 0;
        if (length <= 0) continue;
        hash_bytes(buffer, length);
        send_frame((Frame){.type = OUTPUT, .id = STDOUT_FILENO + i, .length = length}, buffer);
        has_moved = true;
    }
    file = files + 2;
    for (Stream *each = streams, *next; each; each = next, file++) {
        next = each->next;
        has_moved |= deliver(each);
        if (file->revents) has_moved |= collect(each, file->revents & POLLHUP);
    }
    return has_moved;
}
