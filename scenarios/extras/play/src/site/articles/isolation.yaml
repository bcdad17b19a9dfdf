# The figures with the key "postgres" run on Orrery's multi-version database, and PostgresTest repeats their scripts on PostgreSQL at that level.
# The database is serializable. With the mutant T11, it provides snapshot isolation. For READ COMMITTED, a script commits after each read, so that
# the next statement gets a new snapshot.
title: {en: "What does “isolated” mean?", zh: “隔离”到底是什么意思？}
summary:
  en: Interleave two deposits until money disappears. Then see how snapshots and isolation levels work, checked against PostgreSQL.
  zh: 让两笔存款交错执行，直到钱凭空消失。再看快照和隔离级别如何工作，结论均经 PostgreSQL 验证。
sections:
  - name: deposits
    before:
      en: |
        An account holds 100. [A](thing:c1) deposits 10, and [B](thing:c2) deposits 20. Each runs a *transaction* that reads the balance, writes the new balance,
        and commits. Like PostgreSQL, this database never overwrites a row. Every write adds a new [version](thing:version), which is called
        *multi-version concurrency control* (MVCC).
      zh: |
        账户里有 100。[A](thing:c1) 存入 10，[B](thing:c2) 存入 20。双方各执行一个“事务”：读取余额，写入新余额，然后提交。
        和 PostgreSQL 一样，这个数据库从不原地覆盖一行数据，每次写入都会增加一个新[版本](thing:version)。这叫“多版本并发控制”（MVCC）。
    figure:
      scenario: |
        name: two-deposits
        system: {name: raft-txn, nodes: 3, options: {time: oracle, groups: 1, group-size: 3}}
        duration: 1600ms
        network: {latency: 1ms}
        workload: {name: script, clients: 3, timeout: 20s, options: {start: 500ms, every: 100ms, steps: "c3 w x 100; c3 commit; ${steps}"}}
        checks: [serializable]
      postgres: read committed
      knobs:
        - name: start
          label: {en: B reads, zh: B 读取的时机}
          slider: true
          value: 2
          choices:
            - value: 0
              label: {en: before A writes, zh: 在 A 写入之前}
              with: {steps: "c1 r x; c1 commit; c2 r x; c2 commit; c1 w x 110; c1 commit; c2 w x 120; c2 commit"}
            - value: 1
              label: {en: before A commits, zh: 在 A 提交之前}
              with: {steps: "c1 r x; c1 commit; c1 w x 110; c2 r x; c2 commit; c1 commit; c2 w x 120; c2 commit"}
            - value: 2
              label: {en: after A commits, zh: 在 A 提交之后}
              with: {steps: "c1 r x; c1 commit; c1 w x 110; c1 commit; c2 r x; c2 commit; c2 w x 130; c2 commit"}
      names: {x: {en: balance, zh: 余额}}
      views: [versions]
      time: {from: 0.7, until: 1.5, takes: 3}
      question:
        text: {en: "A has written 110, but has not committed yet. What does B read?", zh: A 已经写入 110，但还没有提交。B 会读到什么？}
        answers: [100, 110, {en: B has to wait, zh: B 必须等待}]
        right: 0
        claim: old
      says:
        - {if: {missing: 0}, text: {en: "Both commit. The balance is ${total}.", zh: "两笔都已提交，余额是 ${total}。"}}
        - {bad: true, text: {en: "Both commit, but ${missing} is lost.", zh: "两笔都已提交，却少了 ${missing}。"}}
      caption: {en: An arrow marks the version that a client has read. The steps run from top to bottom., zh: 箭头指向客户端读到的版本。各步骤从上到下依次执行。}
    claims:
      right: {when: {start: 2}, then: {total: 130, deposited: 30}}
      old: {when: {start: 1}, then: {seenByB: "100"}}
      lost: {when: {start: 0..1}, then: {commits: 2, deposited: 30, total: 120, missing: 10}}
    after:
      en: |
        Each read uses a *snapshot*, which contains only the versions that were committed when it was taken. So
        [B reads the old balance without waiting](claim:old). Reading A's uncommitted 110 would be a *dirty read*, which PostgreSQL never allows.

        [If B reads after A commits, the balance ends at ${total}](claim:right). But
        [if B reads any earlier, both transactions commit, and the balance ends at ${total}](claim:lost). This is a *lost update*. It is not a bug in the
        database: PostgreSQL's default isolation level, READ COMMITTED, allows it. At that level, you can avoid it by letting the database do
        the arithmetic, with `SET balance = balance + 20`, or by locking the row with `SELECT … FOR UPDATE`.

        These figures are not scripted animations. Whenever you move a control, a simulator in this page runs Orrery's own database. Sentences marked ✓
        are tested against those runs. The tests also replay the first four figures on a real PostgreSQL server, and require the same reads, commits and final rows.
      zh: |
        每次读取都基于一个“快照”，其中只包含获取快照时已提交的版本。所以 [B 不用等待，直接读到旧余额](claim:old)。
        如果读到 A 尚未提交的 110，那就是“脏读”，PostgreSQL 不允许脏读。

        [如果 B 在 A 提交之后读取，余额最终是 ${total}](claim:right)。可是[只要 B 读得更早，两个事务都能提交，余额却是 ${total}](claim:lost)。
        这叫“丢失更新”。它不是数据库的缺陷：PostgreSQL 的默认隔离级别“读已提交”（READ COMMITTED）允许这种情况。
        在这个级别下，你可以用 `SET balance = balance + 20` 让数据库来计算，或者用 `SELECT … FOR UPDATE` 锁住这一行，从而避免丢失更新。

        这些图不是预先做好的动画。你每次调整控件，页面里的模拟器都会把 Orrery 自带的数据库运行一遍。带对勾的句子都经过这些运行的检验。
        测试还会在真实的 PostgreSQL 上重放前四张图，要求读到的值、提交结果和最终数据完全一致。

  - name: phantom
    heading: {en: Reading twice, zh: 读两次}
    before:
      en: |
        [A](thing:c1) lists all accounts twice in one transaction. In between, [B](thing:c2) opens a savings account, moves 20 into it, and commits.
        What A sees depends on its *isolation level*.
      zh: |
        [A](thing:c1) 在同一个事务里两次查询全部账户。在这两次之间，[B](thing:c2) 新开了一个储蓄账户，转入 20 并提交。A 看到什么，取决于它的“隔离级别”。
    figure:
      scenario: |
        name: reading-twice
        system: {name: raft-txn, nodes: 3, options: {time: oracle, groups: 1, group-size: 3, mutant: ${mutant}}}
        duration: 1500ms
        network: {latency: 1ms}
        workload:
          name: script
          clients: 3
          timeout: 20s
          options: {start: 500ms, every: 100ms, steps: "c3 w x 100; c3 commit; c1 rp a z; ${c1} c2 w x 80; c2 w y 20; c2 commit; c1 rp a z; c1 commit"}
        checks: [serializable]
      postgres: ${isolation}
      knobs:
        - name: level
          label: {en: Isolation level, zh: 隔离级别}
          choices:
            - {value: read-committed, label: {en: read committed, zh: 读已提交}, with: {isolation: read committed, mutant: none, c1: c1 commit;}}
            - {value: repeatable-read, label: {en: repeatable read, zh: 可重复读}, with: {isolation: repeatable read, mutant: T11, c1: ""}}
      names: {x: {en: checking, zh: 活期}, y: {en: savings, zh: 储蓄}}
      views: [versions]
      time: {from: 0.7, until: 1.4, takes: 3}
      question:
        text: {en: "At REPEATABLE READ, does A's second query find the new account?", zh: 在“可重复读”级别下，A 的第二次查询能看到新账户吗？}
        answers: [{en: "Yes", zh: 能}, {en: "No", zh: 不能}]
        right: 1
        claim: same
      says:
        - {if: {seenByA: 100 100}, text: {en: Both results are the same., zh: 两次查询的结果相同。}}
        - {bad: true, text: {en: The results differ., zh: 两次查询的结果不同。}}
    claims:
      changed: {when: {level: read-committed}, then: {seenByA: 100 80+20}}
      same: {when: {level: repeatable-read}, then: {seenByA: 100 100, commits: 2}}
    after:
      en: |
        READ COMMITTED takes a new snapshot for every statement, so [A's second query returns different rows](claim:changed). The changed balance is a
        *non-repeatable read*, and the row that has appeared is a *phantom*.

        At REPEATABLE READ, PostgreSQL keeps the first snapshot for the whole transaction. [A sees neither change, and B still commits](claim:same).
        This is called *snapshot isolation*.
      zh: |
        读已提交为每条语句获取一个新快照，所以 [A 的第二次查询返回了不同的结果](claim:changed)。余额变了，这叫“不可重复读”。多出来一行，这叫“幻读”。

        在可重复读（REPEATABLE READ）级别下，PostgreSQL 在整个事务中沿用第一个快照。[A 看不到这两处变化，B 也照常提交](claim:same)。这叫“快照隔离”。

  - name: snapshot
    heading: {en: Writing from an old snapshot, zh: 基于旧快照写入}
    before:
      en: |
        Let's return to the two deposits. [A](thing:c1) and [B](thing:c2) both read 100, and A commits first. By then, B's snapshot is out of date.
      zh: |
        回到那两笔存款。[A](thing:c1) 和 [B](thing:c2) 都读到了 100，A 先提交。这时 B 的快照已经过时了。
    figure:
      scenario: |
        name: two-deposits-isolated
        system: {name: raft-txn, nodes: 3, options: {time: oracle, groups: 1, group-size: 3, mutant: ${mutant}}}
        duration: 1600ms
        network: {latency: 1ms}
        workload:
          name: script
          clients: 3
          timeout: 20s
          options: {start: 500ms, every: 100ms, steps: "c3 w x 100; c3 commit; c1 r x; ${c1} c2 r x; ${c2} c1 w x 110; c1 commit; c2 w x 120; c2 commit"}
        checks: [serializable]
      postgres: ${isolation}
      knobs:
        - name: level
          label: {en: Isolation level, zh: 隔离级别}
          choices:
            - {value: read-committed, label: {en: read committed, zh: 读已提交}, with: {isolation: read committed, mutant: none, c1: c1 commit;, c2: c2 commit;}}
            - {value: repeatable-read, label: {en: repeatable read, zh: 可重复读}, with: {isolation: repeatable read, mutant: T11, c1: "", c2: ""}}
      names: {x: {en: balance, zh: 余额}}
      views: [versions]
      time: {from: 0.7, until: 1.5, takes: 3}
      question:
        text: {en: "What does the database do at REPEATABLE READ?", zh: 在“可重复读”级别下，数据库会怎么做？}
        answers: [{en: It stores 120, zh: 存下 120}, {en: It stores 130, zh: 存下 130}, {en: It aborts B, zh: 中止 B}]
        right: 2
        claim: aborted
      says:
        - {if: {missing: 0}, text: {en: "B is aborted, and nothing is lost.", zh: B 被中止，没有丢失更新。}}
        - {bad: true, text: {en: "Both commit, but ${missing} is lost.", zh: "两笔都已提交，却少了 ${missing}。"}}
    claims:
      aborted: {when: {level: repeatable-read}, then: {commits: 1, aborted: B, total: 110, missing: 0}}
    after:
      en: |
        The database cannot correct B's arithmetic, because it only sees "write 120". But it can detect that the row has changed since B's snapshot.
        So [it aborts B, and the balance stays at ${total}](claim:aborted). The database in the figure checks this at the commit.
        PostgreSQL rejects the UPDATE itself, with a serialization failure.
        Isolation does not guarantee that every transaction succeeds, so your application must retry [aborted](thing:aborted) transactions.
      zh: |
        数据库无法替 B 重新计算，因为它只看到“写入 120”。但它能发现这一行在 B 的快照之后被修改过，于是[中止 B，余额保持为 ${total}](claim:aborted)。
        图中的数据库在提交时才检查；PostgreSQL 则在执行 UPDATE 时就报告串行化失败。隔离并不保证每个事务都成功，所以应用必须重试被[中止](thing:aborted)的事务。

  - name: skew
    heading: {en: "Are snapshots enough?", zh: 有快照就够了吗？}
    before:
      en: |
        A customer has two accounts with 100 in each. Either account may be overdrawn, as long as the total is not negative. [A](thing:c1) and [B](thing:c2) each
        check the total, and then withdraw 150, but from different accounts.
      zh: |
        一位客户有两个账户，余额各为 100。单个账户可以透支，但总额不能为负。[A](thing:c1) 和 [B](thing:c2) 都先检查总额，再从不同的账户各取走 150。
    figure:
      scenario: |
        name: two-withdrawals
        system: {name: raft-txn, nodes: 3, options: {time: oracle, groups: 1, group-size: 3, mutant: ${mutant}}}
        duration: 1500ms
        network: {latency: 1ms}
        workload:
          name: script
          clients: 3
          timeout: 20s
          options: {start: 500ms, every: 100ms, steps: "c3 w x 100; c3 w y 100; c3 commit; c1 rp a z; c2 rp a z; c1 w x -50; c2 w y -50; c1 commit; c2 commit"}
        checks: [serializable]
      postgres: ${isolation}
      knobs:
        - name: level
          label: {en: Isolation level, zh: 隔离级别}
          value: serializable
          choices:
            - {value: repeatable-read, label: {en: repeatable read, zh: 可重复读}, with: {isolation: repeatable read, mutant: T11}}
            - {value: serializable, label: {en: serializable, zh: 可串行化}, with: {isolation: serializable, mutant: none}}
      names: {x: {en: checking, zh: 活期}, y: {en: savings, zh: 储蓄}}
      views: [versions]
      time: {from: 0.8, until: 1.4, takes: 3}
      question:
        text: {en: "SERIALIZABLE aborts one withdrawal. Does REPEATABLE READ abort it too?", zh: “可串行化”会中止其中一笔取款。“可重复读”也会吗？}
        answers: [{en: "Yes", zh: 会}, {en: "No", zh: 不会}]
        right: 1
        claim: skew
      says:
        - {if: {commits: 1}, text: {en: "B is aborted. The total is ${total}.", zh: "B 被中止，总额是 ${total}。"}}
        - {bad: true, text: {en: "Both commit. The total is ${total}.", zh: "两笔都已提交，总额是 ${total}。"}}
    claims:
      skew: {when: {level: repeatable-read}, then: {commits: 2, total: -100, broken: serializable}}
      prevented: {when: {level: serializable}, then: {commits: 1, aborted: B, total: 50, broken: ""}}
    after:
      en: |
        Snapshot isolation only detects two writes to the same row. Here the rows differ, so [both withdrawals commit, and the total falls to ${total}](claim:skew).
        This is *write skew*: each transaction changes data that the other has based its decision on.

        SERIALIZABLE guarantees the same result as running the transactions one at a time. To do so, the database also tracks what each transaction has read.
        [It aborts B, and the total stays at ${total}](claim:prevented).
      zh: |
        快照隔离只能发现对同一行的两次写入。这里写的是不同的行，所以[两笔取款都提交了，总额跌到 ${total}](claim:skew)。
        这叫“写偏斜”：每个事务都修改了对方据以做决定的数据。

        可串行化（SERIALIZABLE）保证结果与逐个执行这些事务相同。为此，数据库还要跟踪每个事务读过什么。[它中止了 B，总额保持为 ${total}](claim:prevented)。

  - name: levels
    heading: {en: "Same names, different guarantees", zh: 名字相同，保证不同}
    before:
      en: |
        The SQL isolation levels were designed for databases that use locks instead of snapshots. In such a database, a reader waits for a writer's lock.
        Each card below runs a small scenario on a lock-based database, and tries to cause one *anomaly*.
      zh: |
        SQL 的隔离级别最初是为使用锁而不是快照的数据库设计的。在这类数据库里，读操作要等待写锁释放。下面每张卡片都在基于锁的数据库上运行一个小场景，试图制造一种“异常”。
    figure:
      board:
        - {bundled: transactions/g0-dirty-write, title: {en: Dirty write, zh: 脏写}, story: {en: B overwrites a row that A has not committed., zh: B 覆盖了 A 尚未提交的写入。}}
        - {bundled: transactions/g1a-aborted-read, title: {en: Dirty read, zh: 脏读}, story: {en: B reads a row that A has not committed., zh: B 读到了 A 尚未提交的写入。}}
        - {bundled: transactions/p4-lost-update, title: {en: Lost update, zh: 丢失更新}, story: {en: "Both read a row, and both update it.", zh: 双方读取同一行，又都更新了它。}}
        - {bundled: transactions/g-single-read-skew, title: {en: Read skew, zh: 读偏斜}, story: {en: A sees only half of B's transaction., zh: A 只看到 B 事务的一半。}}
        - {bundled: transactions/g2-item-write-skew, title: {en: Write skew, zh: 写偏斜}, story: {en: "Both read two rows, and each updates a different row.", zh: 双方读取相同的两行，各自更新其中一行。}}
        - {bundled: transactions/pmp-predicate-many-preceders, title: {en: Phantom, zh: 幻读}, story: {en: A repeats a query and finds a row that B inserted., zh: A 重复同一查询，多出了 B 插入的行。}}
      set: system.options.isolation=${level}
      knobs:
        - name: level
          label: {en: Isolation level, zh: 隔离级别}
          slider: true
          choices:
            - {value: read-uncommitted, label: {en: read uncommitted, zh: 读未提交}}
            - {value: read-committed, label: {en: read committed, zh: 读已提交}}
            - {value: repeatable-read, label: {en: repeatable read, zh: 可重复读}}
            - {value: serializable, label: {en: serializable, zh: 可串行化}}
      views: [board]
      question:
        text: {en: "With locks, which anomaly does REPEATABLE READ allow?", zh: 使用锁时，“可重复读”会允许哪种异常？}
        answers: [{en: Write skew, zh: 写偏斜}, {en: Phantoms, zh: 幻读}, {en: Neither, zh: 都不允许}]
        right: 1
        claim: repeatable
      says:
        - {if: {anomalies: 0}, text: {en: All six anomalies are prevented., zh: 六种异常全部被防止。}}
        - {bad: true, text: {en: "This level allows ${anomalies} of the 6.", zh: "六种异常里有 ${anomalies} 种会发生。"}}
    claims:
      uncommitted: {when: {level: read-uncommitted}, then: {anomalies: 5}}
      committed: {when: {level: read-committed}, then: {allowed: p4 g g2 pmp}}
      repeatable: {when: {level: repeatable-read}, then: {allowed: pmp}}
      serializable: {when: {level: serializable}, then: {anomalies: 0}}
    after:
      en: |
        These levels differ in how they lock for reading. [Without read locks, ${anomalies} of the six anomalies happen](claim:uncommitted).
        [Locks that are released after each read prevent dirty reads](claim:committed). [Locks that are held until the commit leave only phantoms](claim:repeatable),
        because a row that does not exist yet cannot be locked. [SERIALIZABLE also locks the gaps between rows, and prevents all six](claim:serializable).

        So lock-based REPEATABLE READ prevents this write skew and allows phantoms, while PostgreSQL's does the opposite. Don't rely on the name of a level. Test your database.
      zh: |
        这些级别的区别在于读取时如何加锁。[不加读锁，六种异常里有 ${anomalies} 种会发生](claim:uncommitted)。[读完立即释放读锁，可以防止脏读](claim:committed)。
        [读锁一直持有到提交，就只剩幻读](claim:repeatable)，因为还不存在的行无法加锁。[可串行化连行之间的间隙也锁住，六种异常全部防止](claim:serializable)。

        可见，基于锁的可重复读能防止这种写偏斜，却允许幻读，而 PostgreSQL 恰好相反。不要只看隔离级别的名字，请测试你使用的数据库。

  - name: deadlock
    heading: {en: Waiting for locks, zh: 等待锁}
    before:
      en: |
        Locks make transactions wait. Here, three transactions each update two of the rows x, y and z. [A](thing:c1) locks x and then y.
        [B](thing:c2) locks y and then z. [C](thing:c3) needs x and z, and you choose the order.
      zh: |
        锁会让事务等待。这里有三个事务，各更新 x、y、z 中的两行。[A](thing:c1) 先锁 x 再锁 y，[B](thing:c2) 先锁 y 再锁 z。[C](thing:c3) 需要 x 和 z，顺序由你决定。
    figure:
      scenario: |
        name: deadlock
        system: {name: lock-db, nodes: 3, options: {detect-every: 2s, lock-timeout: 10s}}
        duration: 3s
        network: {latency: 5ms}
        workload:
          name: script
          clients: 3
          timeout: 20s
          options: {start: 100ms, every: 200ms, steps: "c1 w x 1; c2 w y 2; c3 w ${first} 3; c1 w y 4; c2 w z 5; c3 w ${second} 6; c1 commit; c2 commit; c3 commit"}
        checks: [serializable]
      knobs:
        - name: first
          label: {en: C locks, zh: C 加锁的顺序}
          choices:
            - {value: x, label: {en: "x, then z", zh: 先 x 后 z}, with: {second: z}}
            - {value: z, label: {en: "z, then x", zh: 先 z 后 x}, with: {second: x}}
      views: [waits]
      time: {until: 2.9, at: 1.4, takes: 4}
      question:
        text: {en: "C takes the same two locks either way. Does the order matter?", zh: 不论先后，C 要的都是这两把锁。顺序重要吗？}
        answers: [{en: "Yes", zh: 重要}, {en: "No", zh: 不重要}]
        right: 0
        claim: cycle
      says:
        - {if: {cycle: 0}, text: {en: "All ${commits} transactions commit.", zh: "${commits} 个事务全部提交。"}}
        - {bad: true, text: {en: "Deadlocked for ${stuck} s.", zh: "死锁持续了 ${stuck} 秒。"}}
      caption: {en: An arrow points from a waiting transaction to the holder of the lock., zh: 箭头从等待的事务指向持有锁的事务。}
    claims:
      cycle: {when: {first: z}, then: {cycle: 3}, at: 1.4}
      victim: {when: {first: z}, then: {aborts: 1, commits: 2}, at: 2.9}
      ordered: {when: {first: x}, then: {cycle: 0, commits: 3}}
    after:
      en: |
        [If C starts with z, each transaction waits for the next](claim:cycle), and none can finish. This is a *deadlock*. The database periodically looks for
        [cycles](thing:cycle), and [aborts one transaction so that the other ${commits} can commit](claim:victim).
        [If every transaction locks its rows in the same order, no cycle forms](claim:ordered).
      zh: |
        [如果 C 先锁 z，每个事务都在等下一个](claim:cycle)，谁也无法完成。这就是“死锁”。数据库会定期检测这样的[环](thing:cycle)，
        [中止其中一个事务，让另外 ${commits} 个提交](claim:victim)。[如果所有事务都按相同的顺序加锁，就不会形成环](claim:ordered)。

  - name: coordinator
    heading: {en: Transactions across servers, zh: 跨服务器的事务}
    before:
      en: |
        When a transaction changes rows on several servers, either all of them must commit, or none. In *two-phase commit*, a coordinator first asks each participant to
        [prepare](thing:prepared). A participant that votes yes must keep its locks until it learns the decision.

        Here, S1 coordinates [A](thing:c1)'s transaction, and [crashes](thing:down) just after asking. Then [B](thing:c2) needs A's row on S2, which is perfectly healthy.
      zh: |
        事务修改多台服务器上的数据时，必须要么全部提交，要么全部回滚。在“两阶段提交”中，协调者先请每个参与者[准备](thing:prepared)。
        参与者一旦投了赞成票，就必须持有锁，直到得知最终决定。

        图中 S1 协调 [A](thing:c1) 的事务，刚发出请求就[宕机](thing:down)了。随后 [B](thing:c2) 需要 A 在 S2 上锁住的那一行，而 S2 一切正常。
    figure:
      scenario: |
        name: crashed-coordinator
        system: {name: lock-db, nodes: 3, options: {lock-timeout: 20s}}
        duration: 6500ms
        network: {latency: 20ms}
        workload: {name: script, clients: 2, timeout: 40s, options: {start: 100ms, every: 200ms, steps: "c1 w d 1; c1 w z 2; c1 commit; c2 w d 3; c2 commit"}}
        faults: [{kill: {target: {nodes: [n1]}, restart-after: ${down}s}, at: 555ms}]
        checks: [serializable]
      knobs:
        - {name: down, label: {en: S1 restarts after, zh: S1 多久之后重启}, min: 0.5, max: 5, step: 0.5, unit: {en: s, zh: 秒}}
      views: [twoPhase]
      time: {until: 6, at: 1, takes: 7}
      question:
        text: {en: "S1 stays down for five seconds. How long does B's transaction take?", zh: S1 宕机五秒。B 的事务要花多久？}
        answers: [{en: Less than a second, zh: 不到一秒}, {en: About five seconds, zh: 五秒左右}]
        right: 1
        claim: blocked
      says:
        - {if: {tookB: "> 1"}, bad: true, text: {en: "B's transaction takes ${tookB} s.", zh: "B 的事务花了 ${tookB} 秒。"}}
        - text: {en: "B's transaction takes ${tookB} s.", zh: "B 的事务花了 ${tookB} 秒。"}
    claims:
      blocked: {when: {down: 5}, then: {tookB: 5.1, outcomeB: ok, waitingOn: n2}, at: 4}
    after:
      en: |
        [B takes ${tookB} seconds, because it has to wait for the coordinator](claim:blocked). S2 cannot abort A's transaction, since S1 may have decided to commit.
        It cannot commit either, since S1 may have decided to abort. The fix is to replicate the coordinator with [a consensus algorithm](consensus).

        So "isolated" means "as if running alone", and you pay for it with waiting and retries. To write your own transactions, open [the workbench](play.html?lesson=deadlock).
      zh: |
        [B 花了 ${tookB} 秒，因为它必须等协调者恢复](claim:blocked)。S2 不能中止 A 的事务，因为 S1 也许已经决定提交。它也不能提交，因为 S1 也许已经决定中止。
        解决办法是用[共识算法](consensus)复制协调者。

        所以，“隔离”的意思是“就像独自运行一样”，代价则是等待和重试。想自己编写事务，请打开[工作台](play.html?lesson=deadlock)。

  - name: papers
    heading: {en: Further reading, zh: 延伸阅读}
    after: |
      - Hal Berenson et al., [A Critique of ANSI SQL Isolation Levels](https://arxiv.org/abs/cs/0701157), 1995
      - Dan Ports, Kevin Grittner, [Serializable Snapshot Isolation in PostgreSQL](https://arxiv.org/abs/1208.4179), 2012
      - Jim Gray, Leslie Lamport, [Consensus on Transaction Commit](https://arxiv.org/abs/cs/0408036), 2006
      - PostgreSQL 15, [Transaction Isolation](https://www.postgresql.org/docs/15/transaction-iso.html)
