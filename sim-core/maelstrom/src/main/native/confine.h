#pragma GCC visibility push(hidden)

// Returns the version of Landlock in this kernel; 0 if it has none.
int landlock_version(void);

// Confines this process for good. Both arguments are paths, one a line. Returns 0, or sets errno.
int confine(const char *readable, const char *writable);

#pragma GCC visibility pop
