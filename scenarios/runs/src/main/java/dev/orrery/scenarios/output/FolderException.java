package dev.orrery.scenarios.output;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;

/** An exception thrown if an output file or a run directory cannot be written or read. The message identifies the file and the reason. */
public final class FolderException extends Exception {
    private static final long serialVersionUID = 1;

    /** The message of POSIX systems for a file in place of a folder. */
    private static final String NOT_A_FOLDER = "Not a directory";

    FolderException(String message) {
        super(message);
    }

    /**
     * Creates an exception from a file system error.
     *
     * @param what the failed action, such as {@code write}
     */
    public static FolderException of(String what, Path path, IOException cause) {
        if (cause.getCause() instanceof FolderException wrapped) {
            return wrapped;
        }
        FolderException exception = new FolderException("cannot " + what + " " + path + ": " + reason(cause));
        exception.initCause(cause);
        return exception;
    }

    /** Creates an exception from an error of the file system among the causes of another exception. */
    public static FolderException of(String what, Path path, RuntimeException failed) {
        IOException cause =
                failed.getCause() instanceof IOException known ? known : new IOException(failed.getMessage(), failed);
        return of(what, path, cause);
    }

    private static String reason(IOException cause) {
        return switch (cause) {
            case AccessDeniedException _ -> "permission denied";
            case FileAlreadyExistsException _, NotDirectoryException _ -> "a file with that name exists";
            case NoSuchFileException _ -> "no such file";
            case FileSystemException system
            when system.getReason() != null ->
                system.getReason().equals(NOT_A_FOLDER) ? "a file with that name exists" : system.getReason();
            default -> cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        };
    }
}
