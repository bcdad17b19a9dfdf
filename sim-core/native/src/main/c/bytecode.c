// Python's compiled modules. Each records the real modification time of its source, which the program does not see. Python would therefore compile
// every module again at each start, so it gets a copy of the file with the time that it does see.
#include "supervisor.h"

#define CACHE "/__pycache__/"

// See PEP 552. With flags, the file records a hash instead of a time.
typedef struct {
    uint32_t magic, flags, source_time, source_size;
} Header;

// Gets DIRECTORY/NAME.py for DIRECTORY/__pycache__/NAME.VERSION.pyc.
static bool find_source(const char *path, char source[PATH_MAX]) {
    const char *cache = strstr(path, CACHE), *extension = strrchr(path, '.');
    if (!cache || !extension || strcmp(extension, ".pyc")) return false;
    const char *name = cache + strlen(CACHE);
    snprintf(source, PATH_MAX, "%.*s/%.*s.py", (int)(cache - path), path, (int)strcspn(name, "."), name);
    return true;
}

static bool is_current(const Thread *t, int directory, const char *source, const Header *header) {
    struct stat status;
    int file = open_as(t, directory, source, O_PATH);
    bool exists = !fstat(file, &status);
    close(file);
    return exists && (uint32_t)status.st_mtime == header->source_time;
}

void *read_bytecode(const Thread *t, int directory, const char *path, size_t *length) {
    char source[PATH_MAX], real[PATH_MAX];
    if (!find_source(path, source)) return NULL;
    int file = open_as(t, directory, path, O_RDONLY | O_NONBLOCK);
    struct stat status;
    Header *header = NULL;
    if (real_path_of(file, real) && is_shared(real) && !fstat(file, &status) && status.st_size >= (off_t)sizeof *header) {
        *length = status.st_size;
        header = resize(NULL, *length);
        if (read(file, header, *length) == status.st_size && !header->flags) {
            header->source_time = is_current(t, directory, source, header) ? LONG_AGO / SECOND : 0;
        } else {
            free(header);
            header = NULL;
        }
    }
    close(file);
    return header;
}
