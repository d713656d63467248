defaults:
  tag: staff
  pool: agency

operations:
  listAgencyTasks:
    route: GET /api/v1/admin/agency/tasks
    summary: List the tasks of the users and offices that I administer
    permission: {zh: 查看代理任务, en: List agency tasks, roles: [support, auditor], scoped: true}
    queryName: AgencyTaskQuery
    parameters:
      - {name: user, in: query, required: false, description: Of one user only., schema: {type: string}}
      - name: state
        in: query
        required: false
        description: Only those that match.
        schema:
          type: string
          enum: [PENDING, ASSIGNED, RUNNING, RETRY_WAIT, UNCERTAIN, MANUAL, DONE, FAILED, CANCELLED, EXPIRED]
      - name: type
        in: query
        required: false
        description: Only those that match.
        schema:
          type: string
          enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
      - name: source
        in: query
        required: false
        description: Only those that match.
        schema: {type: string, enum: [page, api, schedule, host]}
      - {name: terminal, in: query, required: false, description: A terminal_id., schema: {type: string}}
      - name: office
        in: query
        required: false
        description: Only those that match.
        schema: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: Three capital letters and three digits.}
      - name: pnr
        in: query
        required: false
        description: Only those that match.
        schema: {type: string, pattern: "^[A-Z0-9]{5,6}$"}
      - {name: request_id, in: query, required: false, description: Only those that match., schema: {type: string}}
      - name: from
        in: query
        required: false
        description: Then or later.
        schema: {type: string, format: date-time}
      - {name: until, in: query, required: false, description: Before., schema: {type: string, format: date-time}}
      - {name: before, in: query, required: false, description: The `next` of the page before., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: The maximum number of results.
        schema: {type: integer, minimum: 1, maximum: 500, default: 50}
      - name: states
        in: query
        required: false
        description: "Several states with commas: `FAILED,EXPIRED`."
        schema: {type: string}
      - {name: search, in: query, required: false, description: "The `search` of a task search.", schema: {type: string}}
      - {name: part_of, in: query, required: false, description: Only the parts of this task., schema: {type: string}}
    responses:
      200: {description: Done., schema: AgencyTasks}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  searchAgencyTasks:
    route: POST /api/v1/admin/agency/task-searches
    summary: Search the tasks that I administer by passenger or ticket number
    description: It is a POST so that the text stays out of URLs and logs.
    permission: {zh: 按旅客或票号搜索任务, en: Search tasks by passenger or ticket, roles: [support], scoped: true}
    audit: with_summary
    askedAgain: same
    body: AgencyTaskSearch
    responses:
      200: {description: The newest 50 matches., schema: AgencyTaskSearchResult}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getAgencyTask:
    route: GET /api/v1/admin/agency/tasks/{id}
    summary: Get a task with its result and history
    permission: {zh: 查看代理任务详情, en: "View an agency task, with names", roles: [support], scoped: true}
    parameters: [{name: id, in: path, required: true, description: A task_id., schema: {type: string}}]
    responses:
      200: {description: Done., schema: AgencyTaskDetail}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getAgencyTaskResult:
    route: GET /api/v1/admin/agency/tasks/{id}/result
    summary: Download a task's result in parts
    permission: {zh: 下载代理任务结果, en: Download an agency task's result, roles: [support], scoped: true}
    queryName: AgencyResultQuery
    parameters:
      - {name: id, in: path, required: true, description: A task_id., schema: {type: string}}
      - name: offset
        in: query
        required: false
        description: "Where the part begins: 0, then the `next` of the part before."
        schema: {type: integer, minimum: 0, maximum: 16777216, default: 0}
    responses:
      200: {description: Done., schema: AgencyResultPart}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  cancelAgencyTask:
    route: POST /api/v1/admin/agency/tasks/{id}/cancel
    summary: Cancel a task
    permission: {zh: 取消代理任务, en: Cancel any agency task, roles: [support], scoped: true}
    audit: with_summary
    askedAgain: same
    parameters: [{name: id, in: path, required: true, description: A task_id., schema: {type: string}}]
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  settleTask:
    route: POST /api/v1/admin/agency/tasks/{id}/settle
    summary: Resolve a task whose outcome is unknown
    permission: {zh: 核定任务结果, en: Decide a task's outcome, roles: [support], scoped: true}
    audit: with_summary
    askedAgain: same
    parameters: [{name: id, in: path, required: true, description: A task_id., schema: {type: string}}]
    body: AgencySettling
    responses:
      204: {description: Done.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  moveTask:
    route: POST /api/v1/admin/agency/tasks/{id}/move
    summary: Reassign a task
    permission: {zh: 改派任务, en: Reassign a task, roles: [support], scoped: true}
    audit: with_summary
    askedAgain: same
    parameters: [{name: id, in: path, required: true, description: A task_id., schema: {type: string}}]
    body: AgencyMoving
    responses:
      204: {description: Done.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  rankTask:
    route: POST /api/v1/admin/agency/tasks/{id}/rank
    summary: Change a task's priority
    permission: {zh: 调整任务优先级, en: Change a task's priority, roles: [support], scoped: true}
    audit: with_summary
    askedAgain: same
    parameters: [{name: id, in: path, required: true, description: A task_id., schema: {type: string}}]
    body: AgencyRanking
    responses:
      204: {description: Done.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  retryTask:
    route: POST /api/v1/admin/agency/tasks/{id}/retry
    summary: Retry a task
    description: Submits a failed or expired task again for its user, unchanged and at no higher price, and returns the new task. While that
      task is open, or once it is done, it is returned again. A task that its user cancelled cannot be retried.
    permission: {zh: 重试任务, en: Retry a task, roles: [support], scoped: true}
    audit: with_summary
    askedAgain: same
    parameters: [{name: id, in: path, required: true, description: A task_id., schema: {type: string}}]
    body: AgencyRetrying
    responses:
      200: {description: Another task does it., schema: AgencyTaskName}
      204: {description: Done.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  runAgencyTaskBatch:
    route: POST /api/v1/admin/agency/task-batches
    summary: Cancel, retry, reassign or prioritise up to 100 tasks
    description: Each task needs the permission of the single action, and gets a result of its own. A retry is refused for a write that may have
      been carried out.
    permission: {zh: 批量处理代理任务, en: Act on agency tasks in bulk, roles: [support], scoped: true}
    audit: with_summary
    askedAgain: same
    body: AgencyTaskBatch
    responses:
      200: {description: A result for each task., schema: AgencyTaskBatchResults}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getAgencyDashboard:
    route: GET /api/v1/admin/agency/summary
    summary: A summary of the tasks, terminals, users and callbacks that one administers
    permission: {zh: 查看代理概览, en: View the agency dashboard, roles: [support, finance, auditor, technician], scoped: true}
    parameters: [{name: user, in: query, required: false, description: Tasks and callbacks of one user only., schema: {type: string}}]
    responses:
      200: {description: The summary., schema: AgencyDashboard}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

schemas:
  AgencySettling:
    type: object
    required: [verdict, reason]
    properties:
      reason: {type: string, minLength: 1, maxLength: 500, x-max-bytes: 500}
      verdict: {type: string, enum: [done, not_done]}
      fare:
        type: string
        pattern: ^[0-9]+(\.[0-9]{1,4})?$
        description: "Of `done`, needed for issue_ticket: what the tickets did cost, in the agency currency; 0 when another task has paid for them. What exceeds the
          held amount is taken from the user's balance or credit."
        x-max-bytes: 64
      pnr: {type: string, pattern: "^[A-Z0-9]{5,6}$", description: "Of `done`, needed for book_pnr: the booking that was made."}
      tickets: {type: integer, minimum: 0, maximum: 99, description: "Of `done`: how many were issued."}
      ticket_numbers:
        type: array
        minItems: 1
        maxItems: 99
        items: {type: string, x-max-bytes: 64}
        description: "Of `done`, for issue_ticket: such as `999-1234567890`. They become the result's `tickets`, and set the count."
      refund:
        type: string
        pattern: ^[0-9]+(\.[0-9]{1,4})?$
        description: "Of `done`, for cancel_passenger and cancel_pnr: what is credited to the user, in the agency currency."
        x-max-bytes: 64

  AgencyMoving:
    type: object
    required: [terminal_id, reason]
    properties:
      reason: {type: string, minLength: 1, maxLength: 500, x-max-bytes: 500}
      terminal_id: {type: string, x-max-bytes: 160}

  AgencyRanking:
    type: object
    required: [priority, reason]
    properties:
      reason: {type: string, minLength: 1, maxLength: 500, x-max-bytes: 500}
      priority: {type: integer, minimum: 1, maximum: 5}

  AgencyRetrying:
    type: object
    required: [reason]
    properties:
      reason: {type: string, minLength: 1, maxLength: 500, x-max-bytes: 500}
