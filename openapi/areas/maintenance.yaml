defaults:
  tag: staff
  priority: money
  pool: none

operations:
  listWatched:
    route: GET /api/v1/admin/watched
    summary: List accounts flagged as automated
    permission: {zh: 查看风控名单, en: List flagged accounts, roles: [support, auditor]}
    pool: readers
    queuePriority: order_read
    responses:
      200: {description: "The highest risk scores first, at most 100.", schema: WatchedAccounts}
    errors: [Unauthenticated, Forbidden, Unavailable]

  excuseAccount:
    route: POST /api/v1/admin/watched/{id}/excuse
    summary: Clear an account's flag for a day
    permission: {zh: 解除风控, en: Clear an account's flag, roles: [support]}
    audit: with_response
    askedAgain: same
    pool: readers
    parameters: [{name: id, in: path, required: true, description: "`account_id` of the list.", schema: {type: string}}]
    responses:
      204: {description: The flag is cleared.}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  listServiceFailures:
    route: GET /api/v1/admin/service-failures
    summary: Failed calls to payment and sign-on providers
    permission: {zh: 查看支付和登录服务的错误, en: List provider errors, roles: [support, finance, auditor, technician]}
    responses:
      200:
        description: One entry for each service, operation and reason since the server started, the most recent first.
        schema:
          type: object
          required: [failures]
          additionalProperties: false
          properties:
            failures: {type: array, items: {$ref: ServiceFailure}}
    errors: [Unauthenticated, Forbidden]

  listJobs:
    route: GET /api/v1/admin/jobs
    summary: List daily jobs
    permission: {zh: 查看每日任务和系统状态, en: List daily jobs and view system health, roles: [technician, auditor]}
    responses:
      200: {description: Its jobs., schema: Jobs}
    errors: [Unauthenticated, Forbidden]

  getCluster:
    route: GET /api/v1/admin/cluster
    summary: The cluster's leader, nodes and standbys
    permission: {zh: 查看集群状态, en: View the cluster, roles: [technician, auditor]}
    responses:
      200: {description: At most a second old. In embedded mode there are no nodes., schema: ClusterStatus}
    errors: [Unauthenticated, Forbidden]

  runJob:
    route: POST /api/v1/admin/jobs/{name}/run
    summary: Run a daily job now
    permission: {zh: 运行每日任务, en: Run a daily job, roles: [technician]}
    audit: with_response
    askedAgain: same
    parameters: [JobName]
    responses:
      200: {description: The job., schema: Job}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict]

  pauseJob:
    route: POST /api/v1/admin/jobs/{name}/pause
    summary: Pause a daily job
    permission: {zh: 暂停每日任务, en: Pause a daily job, roles: [technician]}
    pool: console
    audit: with_response
    askedAgain: same
    parameters: [JobName]
    responses:
      200: {description: The job., schema: Job}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict]

  resumeJob:
    route: POST /api/v1/admin/jobs/{name}/resume
    summary: Resume a daily job
    permission: {zh: 恢复每日任务, en: Resume a daily job, roles: [technician]}
    pool: console
    audit: with_response
    askedAgain: same
    parameters: [JobName]
    responses:
      200: {description: The job., schema: Job}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict]

  confirmClock:
    route: POST /api/v1/admin/clock/confirm
    summary: Confirm that the system clock is right
    description: The server takes the system clock's time, whatever its status. Sales resume, and everything that is due by that time expires
      or closes, perhaps including the caller's session. This cannot be undone.
    permission: {zh: 确认系统时间, en: Confirm the system clock, roles: [technician]}
    audit: with_response
    askedAgain: same
    responses:
      200: {description: The state afterwards., schema: ClockState}
    errors: [Unauthenticated, Forbidden]

  listLetters:
    route: GET /api/v1/admin/letters
    summary: List emails and their delivery status, newest first
    description: An email is retried for three days until the mail server accepts it, or until the code in it expires. Addresses are masked, and
      the content is never shown.
    permission: {zh: 查看邮件发送情况, en: List emails, roles: [support, auditor, technician]}
    pool: readers
    queuePriority: order_read
    parameters:
      - name: status
        in: query
        required: false
        description: Which ones.
        schema: {type: string, enum: [failed, waiting, sent], default: failed}
      - name: cursor
        in: query
        required: false
        description: "`next_cursor` of the page before."
        schema: {type: integer, minimum: 1}
      - name: limit
        in: query
        required: false
        description: The maximum number of results.
        schema: {type: integer, minimum: 1, maximum: 200, default: 50}
    responses:
      200: {description: A page of them., schema: LettersPage}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

  retryLetter:
    route: POST /api/v1/admin/letters/{id}/retry
    summary: Retry an email now, even one that has failed
    permission: {zh: 重新发送邮件, en: Resend an email, roles: [support, technician]}
    audit: with_response
    askedAgain: another
    parameters: [LetterId]
    responses:
      204: {description: The email is queued; the list shows the result.}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  dropLetter:
    route: POST /api/v1/admin/letters/{id}/drop
    summary: Discard an email
    permission: {zh: 放弃邮件, en: Discard an email, roles: [support, technician]}
    audit: with_response
    askedAgain: same
    parameters: [LetterId]
    responses:
      204: {description: Deleted.}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  getLogbook:
    route: GET /api/v1/admin/logbook
    summary: Read the audit log, newest first
    description: "Every change that staff made or attempted, over HTTP or the command line. Each has two entries: one before it (status 0) with
      the previous state, and one with the result. Entries are hash-chained; `chepiao verify` detects any that were changed or removed."
    permission: {zh: 查看操作日志, en: Read the audit log, roles: [auditor]}
    pool: console
    queuePriority: order_read
    parameters:
      - name: view
        in: query
        required: false
        description: "With this or a filter, each action is one entry with a sentence, and a page can be short or empty and still have a
          `next_cursor`. `actions`, which a filter implies, leaves out routine reads and quotes."
        schema: {type: string, enum: [actions, all]}
      - {name: user, in: query, required: false, description: The username of who acted., schema: {type: string, maxLength: 64}}
      - name: order
        in: query
        required: false
        description: An order's id or reference. It stands for all orders of its booking.
        schema: {type: string, maxLength: 64}
      - {name: day, in: query, required: false, description: In the operator's time zone., schema: {type: string, format: date}}
      - name: cursor
        in: query
        required: false
        description: "`next_cursor` of the page before."
        schema: {type: integer, minimum: 1}
      - name: limit
        in: query
        required: false
        description: The maximum number of results.
        schema: {type: integer, minimum: 1, maximum: 200, default: 50}
    responses:
      200: {description: A page of it., schema: LogbookPage}
    errors: [Unauthenticated, Forbidden, Conflict, Unprocessable, Unavailable]

  getLogbookCheckpoint:
    route: GET /api/v1/admin/logbook/checkpoint
    summary: Create an audit log checkpoint
    description: Store it elsewhere. `chepiao verify --checkpoint` later detects whether any entry up to it was changed or removed, even by
      someone who has all the keys.
    permission: {zh: 生成日志校验点, en: Create an audit log checkpoint, roles: [auditor]}
    pool: readers
    queuePriority: order_read
    responses:
      200: {description: "The checkpoint, as one line of text.", schema: LogbookCheckpoint}
    errors: [Unauthenticated, Forbidden, Unavailable]

schemas:
  ClockState:
    type: object
    required: [status, system_time, server_time]
    properties:
      status:
        type: string
        enum: [ok, unconfirmed, behind, changed, doubtful]
        description: "`unconfirmed`: the system clock is implausibly far ahead, and nothing is sold. `behind`: it is before the journal's end.
          `changed`: it was set while the server ran, and the server does not follow it. `doubtful`: it is over a week after the last run, and scheduled work waits."
      system_time: {type: string, format: date-time}
      server_time: {type: string, format: date-time, description: The time that the server uses.}

  WatchedAccounts:
    type: object
    required: [accounts]
    properties:
      accounts:
        type: array
        items:
          type: object
          required: [account_id, username, grade, reason, points, until]
          properties:
            account_id: {type: string}
            username: {type: string}
            grade: {type: string, enum: [challenged, delayed, slow_lane, refused]}
            reason:
              type: string
              enum: [instant_order, hasty_order, even_pace, limit_reached, seats_returned, seats_gathered, challenge_failed, new_account]
            points: {type: integer}
            until: {type: string, format: date-time}
      more: {type: boolean, description: More than 100 accounts are flagged.}

  Job:
    type: object
    required: [name, text_zh, text_en, daily_at, paused, running, next_run_at, started_at, ended_at, outcome, said]
    properties:
      name: {type: string}
      text_zh: {type: string}
      text_en: {type: string}
      daily_at: {type: string, description: In the operator's zone., examples: [03:00]}
      paused: {type: boolean}
      running: {type: boolean, description: "Now, or as soon as the one before is done."}
      next_run_at: {type: [string, "null"], format: date-time}
      started_at: {type: [string, "null"], format: date-time}
      ended_at: {type: [string, "null"], format: date-time}
      outcome: {type: string, enum: [never_ran, done, failed]}
      said: {type: string, description: What came of it the last time.}

  Jobs:
    type: object
    required: [jobs]
    properties:
      jobs: {type: array, items: {$ref: Job}}

  LettersPage:
    type: object
    required: [sending, waiting, letters, next_cursor]
    properties:
      sending: {type: boolean, description: Whether a mail server or an SMS provider is configured.}
      waiting: {type: integer, description: The number of emails waiting to be sent.}
      letters: {type: array, description: Newest first., items: {$ref: Letter}}
      next_cursor: {type: [integer, "null"], description: "For the next page; null: there is none."}

  Letter:
    type: object
    required: [letter_id, kind, status, to, said, attempts, written_at, can_retry]
    properties:
      letter_id: {type: string}
      kind:
        type: string
        enum:
          [
            confirm_email,
            recover_password,
            password_changed,
            new_sign_in,
            order_ticketed,
            order_refunded,
            order_moved,
            seats_found,
            train_cancelled,
            money_returned,
            waitlist_ended,
            seats_held,
            seats_seen,
            waitlist_joined,
            watch_stopped,
            watch_disrupted,
            departure_reminder,
            monthly_invoice,
            sms_code,
            schedule_changed,
            train_delayed,
            platform_changed,
            connection_missed,
            report,
            agency_notice,
            staff_invitation,
            order_link,
            departure_message,
            compensation_due,
            email_changed,
            booking_email_changed,
            refund_failed,
            not_running,
            running_again
          ]
      status: {type: string, enum: [failed, waiting, sent]}
      to: {type: string, description: Masked., examples: [l***@example.org]}
      said: {type: string, description: "By the mail server the last time, or what went wrong."}
      attempts: {type: integer}
      written_at: {type: string, format: date-time}
      next_attempt_at: {type: string, format: date-time, description: While it waits.}
      ended_at: {type: string, format: date-time, description: When it was sent or given up.}
      can_retry: {type: boolean, description: Its text is still there.}
      booking_reference: {type: string, description: Of the booking that it is about.}

  LogbookPage:
    type: object
    required: [entries, next_cursor]
    properties:
      entries: {type: array, description: Newest first., items: {$ref: LogbookEntry}}
      next_cursor: {type: [integer, "null"], description: "For the next page; null: there is none."}

  LogbookEntry:
    type: object
    required: [number, at, who, peer, what, asked, status, outcome]
    properties:
      number: {type: integer, description: "From 1, without holes."}
      at: {type: string, format: date-time, description: When.}
      who: {type: string, description: Username; empty for the command line.}
      peer: {type: string, description: "Address it came from, or `console`."}
      what: {type: string, description: "Method and path, or the order on the console."}
      asked: {type: string, description: "The body, where it was understood."}
      status:
        type: integer
        description: The response status; 0 for the entry written before the change, whose result is in a later entry.
      outcome:
        type: string
        description: "How it is now, or why it was refused; with status 0: how it was before. Without passengers' names; empty: there was none, or
          there is none any longer."
      text_zh: {type: string, description: "The action as a sentence. Like the following, only with `view` or a filter."}
      text_en: {type: string}
      before: {type: string, description: The state before the action.}
      booking: {type: string, description: The reference of the booking that it concerns.}

  LogbookCheckpoint:
    type: object
    required: [checkpoint, public_key]
    properties:
      checkpoint:
        type: string
        description: "`CL1-NUMBER-HASH-SIGNATURE`: the number of the newest entry, its chain hash, which covers all earlier entries, and an Ed25519
          signature of everything before the last dash."
      public_key: {type: string, description: Checks the signature; 32 bytes in hex.}

  ServiceFailure:
    type: object
    required: [service, operation, reason, message, count, first_at, last_at]
    additionalProperties: false
    properties:
      service: {type: string, enum: [alipay, wechat_pay, stripe, sign_on, gtfs_realtime, mail, timetable_feed, sms]}
      operation: {type: string, description: "The kind of call, such as `payment`, `refund` or `token`."}
      reason:
        type: string
        enum:
          [
            unavailable,
            credentials,
            not_permitted,
            configuration,
            untrusted_response,
            invalid_notice,
            amount_too_small,
            amount_too_large,
            insufficient_funds,
            refused
          ]
      message: {type: string, description: Of the latest failure.}
      count: {type: integer}
      first_at: {type: string, format: date-time}
      last_at: {type: string, format: date-time}

  ClusterStatus:
    type: object
    x-rendered: true  # by platform/cluster, which the command line uses too
    required: [mode, nodes]
    additionalProperties: false
    properties:
      mode: {type: string, enum: [embedded, cluster]}
      leader: {type: string, description: The name of the node that holds the lease.}
      epoch: {type: integer, description: Rises with every takeover.}
      journal_seq: {type: integer, description: The last row of the sales journal.}
      synchronous_replication: {type: boolean, description: Whether commits wait for a standby.}
      synchronous_standbys: {type: integer}
      nodes: {type: array, items: {$ref: ClusterNode}}

  ClusterNode:
    type: object
    required: [name, role, address, release, applied_seq, lag_rows, catalog_version, key_fingerprints, seen_ms_ago, problems]
    additionalProperties: false
    properties:
      name: {type: string}
      role: {type: string, enum: [leader, follower, starting, unfit, lost], description: "`unfit`: it has `problems`. `lost`: no report for 5 seconds."}
      address: {type: string, description: Where it serves HTTP.}
      release: {type: string}
      applied_seq: {type: integer, description: The last journal row that it has applied.}
      lag_rows: {type: integer, description: Journal rows that it has yet to apply.}
      catalog_version: {type: integer}
      key_fingerprints: {type: string, description: "Of the keys in its key file, separated by spaces."}
      seen_ms_ago: {type: integer, description: The age of its last report.}
      problems: {type: array, items: {$ref: ClusterNodeProblem}, description: "While it has one, it is not elected."}

  ClusterNodeProblem:
    type: object
    required: [code, detail]
    additionalProperties: false
    properties:
      code: {type: string, description: "`clock_skew`, `name_taken`, `settings_differ`, `too_few_connections`, `database_behind` or `cannot_follow`. Releases may add others."}
      detail: {type: string, description: "The values concerned, such as the names of settings. May be empty."}
