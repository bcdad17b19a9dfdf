# The hook for pre-commit, which looks for it at the top of a repository. See scenarios/release/README.md.
- id: orrery-validate
  name: orrery validate
  description: Reports all errors in scenarios of Orrery, which must be on the PATH.
  entry: orrery validate
  language: system
  files: (^|/)scenarios/.*\.ya?ml$|\.orrery\.ya?ml$
  # One start of Java for all files.
  require_serial: true
