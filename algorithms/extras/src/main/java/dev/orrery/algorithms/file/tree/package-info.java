/**
 * A tree of files and directories as a sequential object, with the answers of Linux. {@link dev.orrery.algorithms.file.tree.FileTree} is the plain
 * data structure, {@link dev.orrery.algorithms.file.tree.FilesModel} makes it a model for checks of linearizability,
 * and {@link dev.orrery.algorithms.file.tree.CloseToOpenModel} one for distributed file systems.
 *
 * <p>Sources: POSIX.1-2017 for the calls and their errors, and Linux 6 where POSIX leaves a choice. Tests compare the tree with a history
 * recorded on ext4.
 */
@NullMarked
package dev.orrery.algorithms.file.tree;

import org.jspecify.annotations.NullMarked;
