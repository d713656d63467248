defaults:
  tag: staff
  pool: agency

operations:
  testMemberCallback:
    route: POST /api/v1/admin/agency/keys/{id}/test-callback
    summary: Send a test callback for a user's API key
    description: "Sends one signed callback with `test: true`, under the rules of real callbacks, and waits up to 15 seconds. A failed delivery
      is a result, not an error. Ten tests a minute per account."
    permission: {zh: 为用户发送测试回调, en: Send a test callback for a user, roles: [support], scoped: true}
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

  listMemberEndpoints:
    route: GET /api/v1/admin/agency/endpoints
    summary: Users' failing callback addresses
    permission: {zh: 查看用户出错的回调地址, en: List users' failing callback endpoints, roles: [support, auditor], scoped: true}
    parameters: [{name: user, in: query, required: false, description: Of one user only., schema: {type: string}}]
    responses:
      200: {description: Done., schema: AgencyEndpoints}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  enableMemberEndpoint:
    route: POST /api/v1/admin/agency/members/{name}/endpoints/enable
    summary: Enable a user's callback address again
    permission: {zh: 恢复用户的回调地址, en: Re-enable a user's callback endpoint, roles: [support], scoped: true}
    audit: with_summary
    askedAgain: same
    parameters: [{name: name, in: path, required: true, description: A username., schema: {type: string}}]
    body: AgencyEndpoint
    responses:
      204: {description: Done.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listAgencyAnnouncements:
    route: GET /api/v1/admin/agency/announcements
    summary: List announcements
    description: Those whose whole audience is within my reach.
    permission: {zh: 查看代理公告, en: List agency announcements, roles: [support, auditor], scoped: true}
    parameters:
      - {name: before, in: query, required: false, description: The `next` of the previous page., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: The page size.
        schema: {type: integer, minimum: 1, maximum: 500, default: 50}
    responses:
      200: {description: Done., schema: AgencyAnnouncements}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  publishAgencyAnnouncement:
    route: POST /api/v1/admin/agency/announcements
    summary: Publish an announcement
    description: It reaches the inboxes of the active users and the agency staff in its scope. An author's newest 100 are kept, for 180 days.
    permission: {zh: 发布代理公告, en: Publish agency announcements, roles: [], scoped: true}
    audit: with_summary
    askedAgain: another
    body: AgencyAnnouncementDraft
    responses:
      201: {description: Done., schema: AgencyAnnouncement}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  withdrawAgencyAnnouncement:
    route: DELETE /api/v1/admin/agency/announcements/{id}
    summary: Withdraw an announcement
    description: It disappears from all inboxes. Emails that were sent stay sent.
    permission: {zh: 撤回代理公告, en: Withdraw agency announcements, roles: [], scoped: true}
    audit: with_summary
    parameters: [{name: id, in: path, required: true, description: An announcement_id., schema: {type: string}}]
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  listAgencyOperations:
    route: GET /api/v1/admin/agency/operations
    summary: The agency operation log
    description: The agency entries of the audit log that were made by the users and staff within my reach.
    permission: {zh: 查看代理操作日志, en: Read the agency operation log, roles: [auditor], scoped: true}
    queryName: AgencyOperationQuery
    parameters:
      - {name: user, in: query, required: false, description: Of one user only., schema: {type: string}}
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

  listTerminalEvents:
    route: GET /api/v1/admin/agency/terminal-events
    summary: Status changes of terminals
    permission: {zh: 查看终端状态日志, en: Read the terminals' status log, roles: [support, auditor, technician], scoped: true}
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

  listMemberCallbacks:
    route: GET /api/v1/admin/agency/callbacks
    summary: List users' callbacks
    permission: {zh: 查看用户的回调, en: List users' callbacks, roles: [support, auditor], scoped: true}
    queryName: AgencyCallbackQuery
    parameters:
      - {name: user, in: query, required: false, description: Of one user only., schema: {type: string}}
      - name: state
        in: query
        required: false
        description: Only those that match.
        schema: {type: string, enum: [waiting, delivered, given_up, stopped]}
      - name: about
        in: query
        required: false
        description: Which callbacks to list; by default those of tasks.
        schema: {type: string, enum: [tasks, disruptions]}
      - {name: before, in: query, required: false, description: The `next` of the page before., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: The maximum number of results.
        schema: {type: integer, minimum: 1, maximum: 500, default: 50}
    responses:
      200: {description: Done., schema: AgencyCallbacks}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getMemberCallback:
    route: GET /api/v1/admin/agency/callbacks/{id}
    summary: Get a callback with all its attempts
    permission: {zh: 查看用户的回调详情, en: View a user's callback, roles: [support, auditor], scoped: true}
    parameters: [{name: id, in: path, required: true, description: A task_id., schema: {type: string}}]
    responses:
      200: {description: Done., schema: AgencyCallback}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  replayMemberCallback:
    route: POST /api/v1/admin/agency/callbacks/{id}/replay
    summary: Resend a callback
    permission: {zh: 重新发送用户的回调, en: Resend a user's callback, roles: [support], scoped: true}
    audit: with_summary
    askedAgain: another
    parameters: [{name: id, in: path, required: true, description: A task_id., schema: {type: string}}]
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  replayMemberCallbacks:
    route: POST /api/v1/admin/agency/members/{name}/callback-replays
    summary: Resend a user's callbacks of a period
    description: Those that were not delivered, of tasks that ended within it.
    permission: {zh: 重新发送用户一段时间内的回调, en: Resend a user's callbacks of a period, roles: [support], scoped: true}
    audit: with_summary
    askedAgain: another
    parameters: [{name: name, in: path, required: true, description: A username., schema: {type: string}}]
    body: AgencyReplayWish
    responses:
      200: {description: Done., schema: AgencyReplay}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getAgencyStatistics:
    route: GET /api/v1/admin/agency/statistics
    summary: Get task statistics
    description: Over tasks of users that one administers, and those that were done in one's offices.
    permission: {zh: 查看代理统计, en: View agency statistics, roles: [finance, auditor], scoped: true}
    queryName: AgencyStatisticsQuery
    parameters:
      - {name: user, in: query, required: false, description: Of one user only., schema: {type: string}}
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

  exportAgencyTable:
    route: GET /api/v1/admin/agency/exports/{name}
    summary: Export users' tasks or ledgers
    description: Takes the same filters as the corresponding list. Each user can run one export at a time.
    permission: {zh: 导出代理任务和账目, en: Export agency tasks and ledgers, roles: [support, finance, auditor], scoped: true}
    pool: none
    queryName: AgencyExportQuery
    parameters:
      - name: name
        in: path
        required: true
        description: "`statement` (each change of an account, with its balance), `reconciliation` (what each request cost, and refunds),
          `funds`, `tasks` or `figures`."
        schema: {type: string}
      - name: user
        in: query
        required: false
        description: Of one user only; needed for `statement` and `reconciliation`.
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

  watchAgencyTasks:
    route: GET /api/v1/admin/agency/events
    summary: Stream changes to the tasks and terminals that I administer
    description: Server-sent events `reset`, `task` and `terminal`. On each, reload the data concerned. The id is a position in the journal.
    permission:
      zh: 实时接收代理动态
      en: Subscribe to task and terminal events
      roles: [support, auditor, technician]
      scoped: true
    pool: none
    responses:
      200: {description: A stream., content: {text/event-stream: {schema: {type: string}}}}
    errors: [Unauthenticated, Forbidden, Unavailable]

schemas:
  AgencyAnnouncementDraft:
    type: object
    required: [title, text]
    properties:
      title: {type: string, minLength: 1, maxLength: 100, x-unchecked: [maxLength]}
      text: {type: string, minLength: 1, maxLength: 2000, description: "Plain text, which may have several lines.", x-unchecked: [maxLength]}
      scope: {type: string, description: "Such as `/north`. Left out: all that I administer.", x-max-bytes: 160}

  AgencyAnnouncement:
    type: object
    required: [announcement_id, title, text, scopes, author, recipients, at]
    properties:
      announcement_id: {type: string}
      title: {type: string}
      text: {type: string}
      scopes: {type: array, items: {type: string}}
      author: {type: string}
      recipients: {type: integer}
      at: {type: string, format: date-time}

  AgencyAnnouncements:
    type: object
    required: [announcements, next]
    properties:
      announcements: {type: array, items: {$ref: AgencyAnnouncement}}
      next: {type: [string, "null"], description: "For `before`, to see older ones; null: there are none."}
