defaults:
  tag: agency
  pool: agency

operations:
  listSchedules:
    route: GET /api/v1/agency/schedules
    summary: List my task schedules
    permission: {zh: 查看定时任务, en: List own task schedules, roles: [customer]}
    responses:
      200: {description: Done., schema: AgencySchedules}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  addSchedule:
    route: POST /api/v1/agency/schedules
    summary: Create a task schedule
    permission: {zh: 创建定时任务, en: Create a task schedule, roles: [customer]}
    askedAgain: same
    body: AgencyScheduleWish
    responses:
      201: {description: Done., schema: AgencySchedule}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  changeSchedule:
    route: PUT /api/v1/agency/schedules/{id}
    summary: Change a schedule
    permission: {zh: 修改定时任务, en: Change a task schedule, roles: [customer]}
    parameters: [{name: id, in: path, required: true, description: A schedule_id., schema: {type: string}}]
    body: AgencyScheduleWish
    responses:
      200: {description: Done., schema: AgencySchedule}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  dropSchedule:
    route: DELETE /api/v1/agency/schedules/{id}
    summary: Delete a task schedule
    permission: {zh: 删除定时任务, en: Delete a task schedule, roles: [customer]}
    parameters: [{name: id, in: path, required: true, description: A schedule_id., schema: {type: string}}]
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  listTaskNotices:
    route: GET /api/v1/agency/notices
    summary: List notifications about my tasks
    permission: {zh: 查看代理通知, en: Read own task notifications, roles: [customer]}
    parameters:
      - name: unread
        in: query
        required: false
        description: Only those that I have not read.
        schema: {type: boolean, x-unchecked: [type]}
      - {name: before, in: query, required: false, description: The `next` of the page before., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: The maximum number of results.
        schema: {type: integer, minimum: 1, maximum: 500, default: 50}
    responses:
      200: {description: Done., schema: AgencyNotices}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  readTaskNotices:
    route: POST /api/v1/agency/notices/read
    summary: Mark notifications as read
    permission: {zh: 标记代理通知为已读, en: Mark task notifications as read, roles: [customer]}
    askedAgain: same
    body: AgencyNoticesRead
    responses:
      200: {description: Done., schema: AgencyNoticesLeft}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getNoticePreferences:
    route: GET /api/v1/agency/notice-preferences
    summary: My notification preferences
    permission: {zh: 查看通知接收设置, en: View own notification preferences, roles: [customer]}
    responses:
      200: {description: Done., schema: AgencyNoticePreferences}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  setNoticePreferences:
    route: PUT /api/v1/agency/notice-preferences
    summary: Change my notification preferences
    description: Kinds that are left out do not change. A required kind cannot be taken off the page.
    permission: {zh: 修改通知接收设置, en: Change own notification preferences, roles: [customer]}
    body: AgencyNoticePreferenceChanges
    responses:
      200: {description: Done., schema: AgencyNoticePreferences}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  testCallback:
    route: POST /api/v1/agency/keys/{id}/test-callback
    summary: Send a test callback
    description: "Sends one signed callback with `test: true`, under the rules of real callbacks, and waits up to 15 seconds. A failed delivery
      is a result, not an error. Ten tests a minute per account."
    permission: {zh: 发送测试回调, en: Send a test callback, roles: [customer]}
    audit: by_handler
    askedAgain: another
    parameters: [{name: id, in: path, required: true, description: A key_id., schema: {type: string}}]
    body: {required: false, schema: AgencyCallbackTestRequest}
    responses:
      200: {description: Done., schema: AgencyCallbackTest}
    errors:
      [
        BadRequest,
        Unauthenticated,
        Forbidden,
        NotFound,
        Conflict,
        BodyTooLarge,
        UnsupportedMediaType,
        Unprocessable,
        TooManyAttempts,
        Unavailable
      ]

  listOwnOperations:
    route: GET /api/v1/agency/operations
    summary: My operation log
    description: My agency entries of the audit log.
    permission: {zh: 查看自己的操作日志, en: Read own operation log, roles: [customer]}
    queryName: AgencyOperationQuery
    parameters:
      - name: outcome
        in: query
        required: false
        description: Only those that were accepted, or refused.
        schema: {type: string, enum: [ok, refused]}
      - name: from
        in: query
        required: false
        description: From this time on.
        schema: {type: string, format: date-time}
      - name: until
        in: query
        required: false
        description: Before this time.
        schema: {type: string, format: date-time}
      - {name: before, in: query, required: false, description: The `next` of the previous page., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: The page size.
        schema: {type: integer, minimum: 1, maximum: 500, default: 50}
    responses:
      200: {description: Done., schema: AgencyOperations}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  listOwnTerminalEvents:
    route: GET /api/v1/agency/terminal-events
    summary: Status changes of the terminals in my offices
    permission: {zh: 查看可用终端的状态日志, en: Read the status log of own terminals, roles: [customer]}
    queryName: AgencyTerminalEventQuery
    parameters:
      - {name: terminal, in: query, required: false, description: A terminal_id., schema: {type: string}}
      - {name: office, in: query, required: false, description: An office number., schema: {type: string}}
      - name: what
        in: query
        required: false
        description: One kind of change.
        schema: {type: string, enum: [changed, online, offline]}
      - name: from
        in: query
        required: false
        description: From this time on.
        schema: {type: string, format: date-time}
      - name: until
        in: query
        required: false
        description: Before this time.
        schema: {type: string, format: date-time}
      - {name: before, in: query, required: false, description: The `next` of the previous page., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: The page size.
        schema: {type: integer, minimum: 1, maximum: 500, default: 50}
    responses:
      200: {description: Done., schema: AgencyTerminalEvents}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getStatistics:
    route: GET /api/v1/agency/statistics
    summary: Get my task statistics
    permission: {zh: 查看自己的任务统计, en: View own task statistics, roles: [customer]}
    queryName: AgencyStatisticsQuery
    parameters:
      - name: by
        in: query
        required: false
        description: Group by any of hour, day, week (from Monday), month, user, terminal, office, type, source, outcome, separated by commas.
        schema: {type: string}
      - name: from
        in: query
        required: false
        description: Then or later.
        schema: {type: string, format: date-time}
      - {name: until, in: query, required: false, description: Before., schema: {type: string, format: date-time}}
      - name: terminal
        in: query
        required: false
        description: Only what this terminal did (a terminal_id).
        schema: {type: string}
      - name: office
        in: query
        required: false
        description: Only what was done there.
        schema: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: Three capital letters and three digits.}
      - name: type
        in: query
        required: false
        description: Only tasks of this type.
        schema:
          type: string
          enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
      - name: outcome
        in: query
        required: false
        description: Only tasks that ended in this state.
        schema: {type: string, enum: [DONE, FAILED, CANCELLED, EXPIRED], x-unchecked: [enum]}
      - name: zone
        in: query
        required: false
        description: "The IANA time zone of hours, days, weeks and months, such as `Asia/Shanghai`. Default: UTC+8."
        schema: {type: string}
    responses:
      200: {description: Done., schema: AgencyStatistics}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  exportTable:
    route: GET /api/v1/agency/exports/{name}
    summary: Export my tasks or ledger
    description: Takes the same filters as the corresponding list. Each user can run one export at a time.
    permission: {zh: 导出自己的任务和账目, en: Export own tasks and ledger, roles: [customer]}
    pool: none
    queryName: AgencyExportQuery
    parameters:
      - name: name
        in: path
        required: true
        description: "`statement` (each change of an account, with its balance), `reconciliation` (what each request cost, and refunds),
          `funds`, `tasks` or `figures`."
        schema: {type: string}
      - name: format
        in: query
        required: true
        description: What kind of file.
        schema: {type: string, enum: [csv, xlsx, pdf]}
      - name: lang
        in: query
        required: false
        description: Language of the file.
        schema: {type: string, enum: [zh, en], description: "Default: `zh` for an operator in China or whose shop is Chinese first, otherwise `en`."}
      - name: from
        in: query
        required: false
        description: "The first day (`2026-12-01`), which `statement` and `reconciliation` need. The others also take a time: then or later."
        schema: {type: string}
      - name: until
        in: query
        required: false
        description: "Likewise the last day, which belongs to it; or a time: before."
        schema: {type: string}
      - {name: kind, in: query, required: false, description: "Of `funds`: only those.", schema: {type: string}}
      - name: state
        in: query
        required: false
        description: "Of `tasks`: only those."
        schema:
          type: string
          enum: [PENDING, ASSIGNED, RUNNING, RETRY_WAIT, UNCERTAIN, MANUAL, DONE, FAILED, CANCELLED, EXPIRED]
          x-unchecked: [enum]
      - name: type
        in: query
        required: false
        description: "Of `tasks` and `figures`: only those."
        schema:
          type: string
          enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
          x-unchecked: [enum]
      - name: source
        in: query
        required: false
        description: "Of `tasks`: only those."
        schema: {type: string, enum: [page, api, schedule, host], x-unchecked: [enum]}
      - name: terminal
        in: query
        required: false
        description: "Of `tasks` and `figures`: only those."
        schema: {type: string}
      - name: office
        in: query
        required: false
        description: "Of `tasks` and `figures`: only those."
        schema: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: Three capital letters and three digits.}
      - name: pnr
        in: query
        required: false
        description: "Of `tasks`: only those."
        schema: {type: string, pattern: "^[A-Z0-9]{5,6}$"}
      - {name: request_id, in: query, required: false, description: "Of `tasks`: only those.", schema: {type: string}}
      - name: by
        in: query
        required: false
        description: "Of `figures`: group by any of hour, day, week (from Monday), month, user, terminal, office, type, source, outcome, separated
          by commas."
        schema: {type: string}
      - name: states
        in: query
        required: false
        description: "Of `tasks`: several states with commas."
        schema: {type: string}
      - {name: search, in: query, required: false, description: "Of `tasks`: the `search` of a task search.", schema: {type: string}}
      - name: part_of
        in: query
        required: false
        description: "Of `tasks`: only the parts of this task."
        schema: {type: string}
      - name: results
        in: query
        required: false
        description: "Of `tasks` as CSV or XLSX: add the columns Result and Error. Needs the permission to download a task's result."
        schema: {type: boolean, default: false, x-unchecked: [type]}
      - name: outcome
        in: query
        required: false
        description: "Of `figures`: only tasks that ended in this state."
        schema: {type: string, enum: [DONE, FAILED, CANCELLED, EXPIRED], x-unchecked: [enum]}
      - name: zone
        in: query
        required: false
        description: "Of `figures`: the IANA time zone of hours, days, weeks and months, such as `Asia/Shanghai`. Default: UTC+8."
        schema: {type: string}
    responses:
      200:
        description: The file.
        content:
          text/csv: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
          application/pdf: {schema: {type: string, format: binary}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, TooManyAttempts, Unavailable]

  watchTasks:
    route: GET /api/v1/agency/events
    summary: Stream changes to my tasks, balance, notifications and terminals
    description: Server-sent events `reset`, `task`, `terminal`, `money` and `inbox`. On each, reload the data concerned. The id is a position
      in the journal.
    permission: {zh: 实时接收任务动态, en: Subscribe to own task events, roles: [customer]}
    pool: none
    responses:
      200: {description: A stream., content: {text/event-stream: {schema: {type: string}}}}
    errors: [Unauthenticated, Unavailable]

schemas:
  AgencySchedule:
    type: object
    required: [schedule_id, name, times, zone, when_late, on, task, next_at, last_at, last_task_id, last_refusal, last_missed]
    properties:
      schedule_id: {type: string}
      name: {type: string}
      times: {type: string}
      zone: {type: string}
      when_late: {type: string, enum: [skip, run_once, run_all]}
      on: {type: boolean}
      task: {$ref: AgencyTaskOrder, x-unchecked: [type]}
      next_at: {type: [string, "null"], format: date-time}
      last_at: {type: [string, "null"], format: date-time}
      last_task_id: {type: [string, "null"]}
      last_refusal: {type: string}
      last_missed: {type: boolean, description: "The server was down at `last_at`, and nothing was submitted."}

  AgencySchedules:
    type: object
    required: [schedules]
    properties:
      schedules: {type: array, items: {$ref: AgencySchedule}}

  AgencyScheduleWish:
    type: object
    required: [name, times, task]
    properties:
      name: {type: string, minLength: 1, maxLength: 100, x-max-bytes: 160}
      times: {type: string, description: 'As cron writes them ("30 8 * * 1-5"), or one time in RFC 3339.', x-max-bytes: 160}
      zone: {type: string, default: Asia/Shanghai, x-max-bytes: 160}
      when_late: {type: string, enum: [skip, run_once, run_all]}
      on: {type: boolean}
      task: {$ref: AgencyTaskOrder, x-unchecked: [properties]}

  AgencyNotices:
    type: object
    required: [notices, next, unread]
    properties:
      notices:
        type: array
        items:
          type: object
          required: [notice_id, kind, task_id, terminal_id, subject, at, read, count, title_zh, title_en, text_zh, text_en]
          properties:
            notice_id: {type: string}
            kind: {type: string}
            task_id: {type: [string, "null"]}
            terminal_id: {type: [string, "null"]}
            subject: {type: string}
            title_zh: {type: string}
            title_en: {type: string}
            text_zh: {type: string}
            text_en: {type: string}
            at: {type: string, format: date-time}
            read: {type: boolean}
            count: {type: integer, description: How many events an alert or a disruption stands for. It describes the newest.}
            pnr: {type: string, description: "Of a disruption, unless its `subject` is a booking's reference."}
            superseded: {type: boolean, description: There is a later disruption of that PNR or booking.}
      next: {type: [string, "null"], description: "For `before`, to see older ones; null: there are none."}
      unread: {type: integer}

  AgencyNoticesRead:
    type: object
    properties:
      up_to: {type: string, description: A notice_id.}
      notice_id: {type: string, description: Marks only this one.}
    description: Exactly one of the two.

  AgencyNoticesLeft:
    type: object
    required: [unread]
    properties:
      unread: {type: integer}

  AgencyStatistics:
    type: object
    required: [rows]
    properties:
      currency: {type: string, description: The ISO 4217 code of the amounts.}
      rows:
        type: array
        items:
          type: object
          required: [tasks, attempts, tickets, fee, fare, begun, waited_ms, worked_ms]
          properties:
            tasks: {type: integer}
            attempts: {type: integer}
            tickets: {type: integer}
            fee:
              type: string
              pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
              description: 'Agency money, with four decimals: "12.3400".'
            fare:
              type: string
              pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
              description: 'Agency money, with four decimals: "12.3400".'
            begun: {type: integer}
            waited_ms: {type: integer}
            worked_ms: {type: integer}
            begins: {type: string, format: date-time}
            user: {type: string}
            terminal_id: {type: string}
            office: {type: string}
            type:
              type: string
              enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
            source: {type: string, enum: [page, api, schedule, host]}
            outcome:
              type: string
              enum: [PENDING, ASSIGNED, RUNNING, RETRY_WAIT, UNCERTAIN, MANUAL, DONE, FAILED, CANCELLED, EXPIRED]
      refunds:
        type: array
        description: Fees and fares that were returned in the period, grouped like `rows`. One that names no task has only a time and a user.
        items:
          type: object
          required: [fee, fare]
          properties:
            fee: {type: string, description: Agency money.}
            fare: {type: string, description: Agency money.}
            begins: {type: string, format: date-time}
            user: {type: string}
            terminal_id: {type: string}
            office: {type: string}
            type: {type: string}
            source: {type: string}
            outcome: {type: string}
      more: {type: boolean, description: "The list reached its limit of 10,000 rows; ask for a shorter period."}

  AgencyCallbackTestRequest:
    type: object
    properties:
      url: {type: [string, "null"], description: "Left out: the key's `callback_url`.", x-empty: allowed}

  AgencyCallbackTest:
    type: object
    required: [callback_id, delivered, status, milliseconds, failure, server_flags]
    properties:
      callback_id: {type: string, description: Its `webhook-id`.}
      delivered: {type: boolean}
      status: {type: [integer, "null"], description: "null: there was no response."}
      milliseconds: {type: integer}
      failure:
        oneOf:
          - type: object
            required: [name, text_zh, text_en]
            properties:
              name:
                type: string
                description: address_not_allowed, unreachable, timed_out, response_too_long, busy, redirected or rejected.
              text_zh: {type: string}
              text_en: {type: string}
          - {type: "null"}
      server_flags: {type: [string, "null"], description: The flags of `chepiao serve` that would allow the address.}

  AgencyNoticePreferences:
    type: object
    required: [kinds, alerts, email_status]
    properties:
      kinds:
        type: array
        items:
          type: object
          required: [kind, page, email, required]
          properties:
            kind:
              type: string
              enum:
                [
                  task_done,
                  task_failed,
                  task_uncertain,
                  low_balance,
                  endpoint_disabled,
                  terminal_offline,
                  schedule_refused,
                  task_manual,
                  office_ending,
                  announcement,
                  disruption
                ]
            page: {type: boolean}
            email: {type: boolean}
            required: {type: boolean, description: It always reaches the inbox.}
      alerts:
        type: array
        description: The alerts that the caller can subscribe to. Set them through `kinds`.
        items:
          type: object
          required: [kind, page, email]
          properties:
            kind:
              type: string
              enum: [alert_terminal_offline, alert_task_failed, alert_task_uncertain, alert_task_done, alert_low_balance, alert_application]
            page: {type: boolean}
            email: {type: boolean}
      email_status:
        type: string
        enum: [ready, unconfirmed, not_configured]
        description: "`unconfirmed`: the account has no address. `not_configured`: there is no mail server."

  AgencyNoticePreferenceChanges:
    type: object
    required: [kinds]
    properties:
      kinds:
        type: array
        items:
          type: object
          required: [kind, page, email]
          properties:
            kind:
              type: string
              enum:
                [
                  task_done,
                  task_failed,
                  task_uncertain,
                  low_balance,
                  endpoint_disabled,
                  terminal_offline,
                  schedule_refused,
                  task_manual,
                  office_ending,
                  announcement,
                  disruption,
                  alert_terminal_offline,
                  alert_task_failed,
                  alert_task_uncertain,
                  alert_task_done,
                  alert_low_balance,
                  alert_application
                ]
            page: {type: boolean}
            email: {type: boolean}
        maxItems: 16

  AgencyOperations:
    type: object
    required: [operations, next]
    properties:
      operations:
        type: array
        items:
          type: object
          required: [entry_id, at, user, peer, method, path, status, outcome, title_zh, title_en]
          properties:
            entry_id: {type: string}
            at: {type: string, format: date-time}
            user: {type: string, description: Empty for a terminal or a deleted account.}
            peer: {type: string}
            method: {type: string}
            path: {type: string}
            title_zh: {type: [string, "null"]}
            title_en: {type: [string, "null"]}
            status: {type: integer}
            outcome: {type: string, description: "What changed, or the error code."}
            details: {type: string, description: "The outcome with users by name, and terminals by Office and PID."}
      next: {type: [string, "null"], description: "For `before`, to see older ones; null: there are none."}

  AgencyTerminalEvents:
    type: object
    required: [events, next]
    properties:
      events:
        type: array
        items:
          type: object
          required: [event_id, at, terminal_id, office, pid, name, what, mode]
          properties:
            event_id: {type: string}
            at: {type: string, format: date-time}
            terminal_id: {type: string}
            office: {type: string}
            pid: {type: string}
            name: {type: string}
            what: {type: string, enum: [changed, online, offline]}
            mode: {type: string}
      next: {type: [string, "null"], description: "For `before`, to see older ones; null: there are none."}
