defaults:
  tag: agency
  pool: agency

operations:
  publishTask:
    route: POST /api/v1/tasks
    summary: Submit a task
    description: "The key is the task's request_id: repeating it always returns the same task."
    permission: {zh: 发布代理任务, en: Submit an agency task, roles: [customer]}
    parameters: [IdempotencyKey]
    body: AgencyTaskOrder
    responses:
      201: {description: Done., schema: AgencyTask}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  quoteTask:
    route: POST /api/v1/task-quotes
    summary: Get a task's price
    permission: {zh: 查询代理任务价格, en: Get a task's price, roles: [customer]}
    askedAgain: same
    body: AgencyTaskOrder
    responses:
      200: {description: Done., schema: AgencyTaskQuote}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  proposeTasks:
    route: POST /api/v1/task-proposals
    summary: Turn natural language into task proposals
    description: "Takes Chinese or English text, typed or spoken. Nothing is submitted: the caller reviews a proposal, completes it and submits
      it with `type` and `params`."
    permission: {zh: 用文字或语音描述代理任务, en: Create tasks from text or speech, roles: [customer]}
    askedAgain: same
    body: AgencyWords
    responses:
      200: {description: Done., schema: AgencyProposals}
    errors: [BadRequest, Unauthenticated, Forbidden, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listTasks:
    route: GET /api/v1/tasks
    summary: List my tasks, newest first
    permission: {zh: 查看自己的代理任务, en: List own tasks, roles: [customer]}
    queryName: AgencyTaskQuery
    parameters:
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

  searchTasks:
    route: POST /api/v1/agency/task-searches
    summary: Search my tasks by passenger or ticket number
    description: It is a POST so that the text stays out of URLs and logs.
    permission: {zh: 按旅客或票号搜索自己的任务, en: Search own tasks by passenger or ticket, roles: [customer]}
    askedAgain: same
    body: AgencyTaskSearch
    responses:
      200: {description: The newest 50 matches., schema: AgencyTaskSearchResult}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getTask:
    route: GET /api/v1/tasks/{id}
    summary: Get my task with its result and history
    permission: {zh: 查看自己的代理任务详情, en: View own task, roles: [customer]}
    parameters: [{name: id, in: path, required: true, description: A task_id., schema: {type: string}}]
    responses:
      200: {description: Done., schema: AgencyTaskDetail}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getTaskResult:
    route: GET /api/v1/tasks/{id}/result
    summary: Download my task's result in parts
    description: For results that are too long to include in the task.
    permission: {zh: 下载自己的代理任务结果, en: Download own task's result, roles: [customer]}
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

  cancelTask:
    route: POST /api/v1/tasks/{id}/cancel
    summary: Cancel my task
    description: A running task continues until its terminal learns of the cancellation.
    permission: {zh: 取消自己的代理任务, en: Cancel own task, roles: [customer]}
    askedAgain: same
    parameters: [{name: id, in: path, required: true, description: A task_id., schema: {type: string}}]
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  retryOwnTask:
    route: POST /api/v1/tasks/{id}/retry
    summary: Retry my failed or expired task
    description: Submits it again as a new task, at no higher price. While that task is open, or once it is done, the answer names it again. A
      write that may have been carried out is refused with `task_outcome_unknown`.
    permission: {zh: 重试自己的代理任务, en: Retry own task, roles: [customer]}
    askedAgain: same
    parameters: [{name: id, in: path, required: true, description: A task_id., schema: {type: string}}]
    responses:
      200: {description: The task that does the work., schema: AgencyTaskName}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  runTaskBatch:
    route: POST /api/v1/agency/task-batches
    summary: Cancel or retry up to 100 of my tasks
    description: Each task needs the permission of the single action, and gets a result of its own. A retry is refused for a write that may have
      been carried out.
    permission: {zh: 批量处理自己的代理任务, en: Cancel or retry own tasks in bulk, roles: [customer]}
    askedAgain: same
    body: AgencyTaskBatch
    responses:
      200: {description: A result for each task., schema: AgencyTaskBatchResults}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getTaskDashboard:
    route: GET /api/v1/agency/summary
    summary: A summary of my tasks, balance, terminals and callbacks
    permission: {zh: 查看自己的代理概览, en: View own agency dashboard, roles: [customer]}
    responses:
      200: {description: The summary., schema: AgencyDashboard}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  typeAtHost:
    route: POST /api/v1/host/sessions/{name}/commands
    summary: Send a host command
    description: Each workplace has a session of its own.
    permission: {zh: 使用主机会话, en: Use a host command session, roles: [customer]}
    pool: none
    askedAgain: key_in_body
    parameters:
      - name: name
        in: path
        required: true
        description: "The workplace: 1 to 32 letters, digits, - or _."
        schema: {type: string}
    body: HostCommand
    responses:
      200: {description: Done., schema: HostScreen}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  openHostSocket:
    route: GET /api/v1/host/sessions/{name}/socket
    summary: Open a host command session over a WebSocket
    description: Each message is a `HostCommand`, each answer a `HostScreen` or a `Problem`, one after the other. A page, which cannot set
      `Authorization` here, offers the protocols `chepiao.host` and `bearer.TOKEN`; it must be one of this server's. After sign-out, the
      next message gets an error and the WebSocket closes.
    permission: {zh: 通过 WebSocket 使用主机会话, en: Use a host command session over a WebSocket, roles: [customer]}
    pool: none
    parameters:
      - name: name
        in: path
        required: true
        description: "The workplace: 1 to 32 letters, digits, - or _."
        schema: {type: string}
    responses:
      101: {description: The WebSocket is open.}
      400:
        description: "bad_framing: this asks for no WebSocket (version 13)."
        content: {application/problem+json: {schema: {$ref: Problem}}}
    errors: [Unauthenticated, Forbidden, Unavailable]

  listOwnTerminals:
    route: GET /api/v1/terminals
    summary: List the terminals available to me
    description: The terminals of my offices, to choose from when submitting a task.
    permission: {zh: 查看可用的终端, en: List available terminals, roles: [customer]}
    responses:
      200: {description: Done., schema: AgencyOwnTerminals}
    errors: [Unauthenticated, Forbidden, Unavailable]

  listOwnOffices:
    route: GET /api/v1/offices
    summary: List my offices
    permission: {zh: 查看自己的 Office, en: List own offices, roles: [customer]}
    responses:
      200: {description: Done., schema: AgencyOwnOffices}
    errors: [Unauthenticated, Forbidden, Unavailable]

schemas:
  AgencyTaskName:
    type: object
    required: [task_id]
    properties:
      task_id: {type: string}

  AgencyTaskOrder:
    type: object
    required: [type, params]
    properties:
      type:
        type: string
        enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
      params:
        type: object
        description: "What the operation is about: docs/agencies/api-and-signing.md for trains, docs/agencies/flights.md for flights."
        additionalProperties: true
      priority: {type: integer, minimum: 1, maximum: 5, default: 3, description: "Among one's own: 1 is urgent."}
      terminals:
        type: array
        items: {type: string, description: A terminal_id.}
        minItems: 1
        maxItems: 1000
        description: "One of these does it; left out: any."
      for_each: {type: boolean, description: "Every one of `terminals` does it, as a task of its own."}
      group: {type: string, description: Of terminals.}
      terminal_id: {type: [string, integer], description: The terminal that does the task.}
      terminal_ids:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Another name for `terminals`.
      callback:
        type: object
        required: [key_id]
        properties:
          key_id: {type: string, description: "An enabled API key of mine, which signs the callback."}
          url: {type: [string, "null"], description: "Left out: the key's `callback_url`.", x-empty: allowed}
        description: Has the result sent to a program. Not for schedules.

  AgencyTask:
    type: object
    required:
      [
        task_id,
        user,
        type,
        source,
        state,
        status,
        priority,
        terminal_id,
        office,
        pnr,
        request_id,
        part_of,
        parts,
        attempts,
        fee,
        fee_paid,
        fare_paid,
        tickets,
        created_at,
        started_at,
        ended_at,
        deadline,
        terminal_name
      ]
    properties:
      currency: {type: string, description: The ISO 4217 code of the amounts.}
      task_id: {type: string, description: T17}
      user: {type: string}
      type:
        type: string
        enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
      source: {type: string, enum: [page, api, schedule, host]}
      state:
        type: string
        enum: [PENDING, ASSIGNED, RUNNING, RETRY_WAIT, UNCERTAIN, MANUAL, DONE, FAILED, CANCELLED, EXPIRED]
      status: {type: string, enum: [待分配, 已分配, 执行中, 已完成, 失败]}
      priority: {type: integer}
      terminal_id: {type: [string, "null"]}
      terminal_name: {type: [string, "null"], description: "The terminal's name, or else its PID."}
      office: {type: [string, "null"]}
      pnr: {type: [string, "null"]}
      request_id: {type: string}
      part_of: {type: [string, "null"], description: Of a task that several terminals do.}
      parts: {type: integer}
      attempts: {type: integer}
      fee: {type: string, pattern: "^-?[0-9]+(\\.[0-9]{1,4})?$", description: 'Agency money, with four decimals: "12.3400".'}
      fee_paid:
        type: string
        pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
        description: 'Agency money, with four decimals: "12.3400".'
      fare_paid:
        type: string
        pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
        description: 'Agency money, with four decimals: "12.3400".'
      tickets: {type: integer}
      created_at: {type: string, format: date-time}
      started_at: {type: [string, "null"], format: date-time}
      ended_at: {type: [string, "null"], format: date-time}
      deadline: {type: [string, "null"], format: date-time}

  AgencyTasks:
    type: object
    required: [tasks, next]
    properties:
      tasks: {type: array, items: {$ref: AgencyTask}}
      next: {type: [string, "null"], description: "For `before`, to see older ones; null: there are none."}

  AgencyTaskSearch:
    type: object
    required: [q]
    properties:
      q: {type: string, maxLength: 255, description: "A passenger's name or one word of it, or a ticket number."}

  AgencyTaskSearchResult:
    type: object
    x-extends: AgencyTasks
    required: [search, complete, by_code]
    properties:
      search: {type: string, description: "Stands for the text in the caller's task lists and exports, for more pages and filters."}
      complete: {type: boolean, description: "False while tasks from before an upgrade are still being indexed."}
      by_code: {type: array, items: {$ref: AgencyTask}, description: "The newest tasks whose PNR or request id is the text, so that one search box needs no URL."}

  AgencyTaskDetail:
    type: object
    x-extends: AgencyTask
    required:
      [
        params,
        result,
        result_bytes,
        error,
        timeline,
        tries,
        remarks,
        choices,
        fare_most,
        retry_id,
        log,
        entries,
        has_callback,
        fare_reported
      ]
    properties:
      params: {}
      result: {description: "What the terminal reported; null when there is none, or when it is longer than 256 KiB."}
      result_bytes: {type: integer}
      error: {type: string}
      timeline:
        type: array
        items:
          type: object
          required: [at, what]
          properties:
            at: {type: string, format: date-time}
            what: {type: string}
            state:
              type: string
              enum: [PENDING, ASSIGNED, RUNNING, RETRY_WAIT, UNCERTAIN, MANUAL, DONE, FAILED, CANCELLED, EXPIRED]
            terminal_id: {type: string}
            lease_id: {type: string}
            mode: {type: string, enum: [execute, verify]}
            reason: {type: string}
            candidates: {type: integer, description: Terminals that could have had it.}
            score: {type: integer}
            staff: {type: string}
      tries:
        type: array
        items:
          type: object
          required: [lease_id, terminal_id, mode, taken_at, ended_at]
          properties:
            lease_id: {type: string}
            terminal_id: {type: string}
            mode: {type: string, enum: [execute, verify]}
            taken_at: {type: string, format: date-time}
            ended_at: {type: [string, "null"], format: date-time}
            state:
              type: string
              enum: [PENDING, ASSIGNED, RUNNING, RETRY_WAIT, UNCERTAIN, MANUAL, DONE, FAILED, CANCELLED, EXPIRED]
            reason: {type: string}
      remarks:
        type: array
        items:
          type: object
          required: [at, staff, text]
          properties:
            at: {type: string, format: date-time}
            staff: {type: string}
            text: {type: string}
      more_in:
        type: array
        description: The names of the lists in this object that reached their limit.
        items: {type: string}
      choices:
        type: [object, "null"]
        description: The fields beside `params` that the task was submitted with; null if all had their defaults.
        properties:
          priority: {type: integer, minimum: 1, maximum: 5, default: 3, description: "Among one's own: 1 is urgent."}
          terminals:
            type: array
            items: {type: string, description: A terminal_id.}
            minItems: 1
            maxItems: 1000
            description: "One of these does it; left out: any."
          for_each: {type: boolean, description: "Every one of `terminals` does it, as a task of its own."}
          group: {type: string, description: Of terminals.}
        x-unchecked: [type]
      fare_most: {type: string, pattern: "^-?[0-9]+(\\.[0-9]{1,4})?$", description: "The amount held for tickets, in the agency currency."}
      is_office_lent: {type: boolean, description: "Present for staff who may settle tasks, but not the fares and refunds of this task's office."}
      fare_reported:
        type: [string, "null"]
        description: The fare that the terminal reported, in the agency currency; null if it reported none.
      retry_id: {type: [string, "null"], description: The task that retried this one.}
      log:
        type: array
        description: The command logs of the last eight attempts, oldest first.
        items: {$ref: AgencyCommandLog}
      entries:
        type: [array, "null"]
        description: The task's ledger entries; null without the permission to list its user's entries.
        items: {$ref: AgencyEntry}
      has_callback: {type: boolean, description: Whether the task has a callback that the caller may view.}

  HostCommand:
    type: object
    required: [text]
    properties:
      text:
        type: string
        minLength: 1
        maxLength: 4096
        description: "One or several commands: docs/agencies/host-commands.md."
        x-max-bytes: 4096
      idempotencyKey: {type: string, minLength: 1, maxLength: 128, x-max-bytes: 128}
      leaseId:
        type: string
        description: "Terminals only: the lease of the task whose command log gets this command. Needed only while the terminal holds several."

  HostScreen:
    type: object
    required: [text, page, pages, code, data]
    properties:
      text: {type: string}
      page: {type: integer}
      pages: {type: integer}
      code: {type: string, description: '"ok", or why not.'}
      data: {type: object, additionalProperties: true, description: "The same, for programs.", x-unchecked: [type]}

  AgencyTaskQuote:
    type: object
    required: [fee, fare_most, times, balance]
    properties:
      currency: {type: string, description: The ISO 4217 code of the amounts.}
      fee: {type: string, pattern: "^-?[0-9]+(\\.[0-9]{1,4})?$", description: 'Agency money, with four decimals: "12.3400".'}
      fare_most: {type: string, pattern: "^-?[0-9]+(\\.[0-9]{1,4})?$", description: The amount held for tickets.}
      fare_charged_later: {type: boolean, description: "Present if nothing is held for the tickets, and staff charge their fare afterwards."}
      times: {type: integer, description: The number of terminals that run it.}
      balance:
        type: string
        pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
        description: 'Agency money, with four decimals: "12.3400".'

  AgencyWords:
    type: object
    required: [text]
    properties:
      text: {type: string, minLength: 1, maxLength: 1000, description: '"查明天北京到上海的高铁". At most 1,000 bytes.', x-max-bytes: 1000}
      kind:
        type: string
        enum: [rail, air]
        description: "What to assume where the words fit both trains and flights. By default the kinds of the user's offices decide. Proposals for
          flights have `\"kind\": \"air\"` in `params`."

  AgencyProposals:
    type: object
    required: [proposals]
    properties:
      proposals:
        type: array
        description: "The likeliest first; none: it was not understood."
        items:
          type: object
          required: [type, params, missing, unused]
          properties:
            type:
              type: string
              enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
            params: {type: object, additionalProperties: true}
            missing: {type: array, items: {type: string}, description: "What the task needs besides: `passengers[0].idNo`."}
            unused: {type: array, items: {type: string}, description: What was said and no task can ask for.}
      question:
        type: object
        description: "Why nothing is proposed, as a question to the user. Only `not_offered` and `unclear_option` come with proposals, which lack those words."
        required: [code, words, text, text_zh]
        properties:
          code: {type: string, description: "A stable name for the reason, such as `negated` (docs/agencies/text-entry.md)."}
          words: {type: array, items: {type: string}, description: The words of the request that it is about.}
          text: {type: string, description: The question in English.}
          text_zh: {type: string, description: The same in Chinese.}

  AgencyResultPart:
    type: object
    required: [offset, bytes, part, next]
    properties:
      offset: {type: integer}
      bytes: {type: integer, description: Of the whole result.}
      part: {type: string, contentEncoding: base64, description: "At most 262,144 bytes of it, in base64."}
      next: {type: [integer, "null"], description: "Where the part after it begins; null: that was the last."}

  AgencyOwnTerminals:
    type: object
    required: [terminals]
    properties:
      terminals:
        type: array
        items:
          type: object
          required: [terminal_id, office, pid, name, group, types, mode, slots, online, waiting, running, office_kind]
          properties:
            terminal_id: {type: string}
            office: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: Three capital letters and three digits.}
            office_kind: {type: string, enum: [rail, air]}
            pid: {type: string}
            name: {type: string}
            group: {type: string}
            types:
              type: array
              items:
                type: string
                enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
            mode: {type: string, enum: [active, quiet, disabled]}
            slots: {type: integer, description: The number of tasks that it runs at a time.}
            online: {type: boolean}
            waiting: {type: integer, description: Tasks that it has yet to begin.}
            running: {type: integer}

  AgencyOwnOffices:
    type: object
    required: [offices]
    properties:
      offices:
        type: array
        items:
          type: object
          required: [office, name, station, until, terminals, online, kind]
          properties:
            office: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: Three capital letters and three digits.}
            name: {type: string}
            kind: {type: string, enum: [rail, air]}
            station: {type: string}
            until: {type: [string, "null"], format: date-time, description: When my access ends; null if it is permanent.}
            terminals: {type: integer}
            online: {type: integer, description: How many there are.}

  AgencyCommandLog:
    type: object
    required: [lease_id, recorded_by, truncated, entries]
    properties:
      lease_id: {type: string}
      recorded_by: {type: string, enum: [server, terminal]}
      truncated: {type: boolean, description: "The log reached 64 KiB, so later entries may be missing."}
      entries:
        type: array
        items:
          type: object
          required: [at, command, screen]
          properties:
            at: {type: [string, "null"], format: date-time}
            command: {type: string}
            screen: {type: string}

  AgencyTaskBatch:
    type: object
    required: [action, task_ids]
    properties:
      action:
        type: string
        enum: [cancel, retry, priority, reassign]
        description: "`priority` and `reassign` are for staff."
      priority: {type: integer, minimum: 1, maximum: 5, description: "With `priority`: 1 is the most urgent."}
      terminal_id: {type: string, description: With `reassign`., x-max-bytes: 160}
      reason:
        type: string
        minLength: 1
        maxLength: 500
        description: "With `priority` and `reassign`: kept as a remark on each task."
        x-max-bytes: 500
      task_ids: {type: array, minItems: 1, maxItems: 100, uniqueItems: true, items: {type: string}}

  AgencyTaskBatchResults:
    type: object
    required: [results]
    properties:
      results:
        type: array
        description: In the order of `task_ids`.
        items:
          type: object
          required: [task_id, ok]
          properties:
            task_id: {type: string}
            ok: {type: boolean}
            code:
              type: string
              description: "Unless `ok`: a problem code, such as `unknown_job`, `task_ended` or `task_outcome_unknown`."
            detail: {type: string, description: The code in English.}
            detail_zh: {type: string, description: The code in Chinese.}
            field: {type: string, description: What the code refers to.}
            retry_id: {type: string, description: "Of a retry: the task that does the work."}

  AgencyDashboard:
    type: object
    description: A section is null for a caller who may not see the list behind it.
    required: [balance, tasks, offices, low_balances, callbacks]
    properties:
      currency: {type: string, description: The ISO 4217 code of the amounts.}
      balance:
        type: [object, "null"]
        required: [balance, held, credit, low]
        properties:
          balance:
            type: string
            pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
            description: 'Agency money, with four decimals: "12.3400".'
          held:
            type: string
            pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
            description: 'Agency money, with four decimals: "12.3400".'
          credit:
            type: string
            pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
            description: 'Agency money, with four decimals: "12.3400".'
          low: {type: boolean}
        description: The caller's own; null for a caller who is no member.
      low_balances:
        type: [object, "null"]
        required: [total, users]
        properties:
          total: {type: integer}
          users:
            type: array
            description: The five with the least.
            items:
              type: object
              required: [user, balance, low_balance]
              properties:
                user: {type: string}
                balance:
                  type: string
                  pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
                  description: 'Agency money, with four decimals: "12.3400".'
                low_balance:
                  type: string
                  pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
                  description: 'Agency money, with four decimals: "12.3400".'
        description: "For staff: active users below their warning threshold."
      tasks:
        type: [object, "null"]
        required: [today_begins, today, success_rate, latency, open, queued, hours, in_review, failures]
        properties:
          today_begins: {type: string, format: date-time}
          today:
            type: object
            description: Tasks that ended today. A task for several terminals counts by its parts.
            required: [DONE, FAILED, CANCELLED, EXPIRED]
            properties:
              DONE: {type: integer}
              FAILED: {type: integer}
              CANCELLED: {type: integer}
              EXPIRED: {type: integer}
          success_rate:
            type: [number, "null"]
            description: Today's done tasks as a share of the done, failed and expired ones, from 0 to 1.
          latency:
            type: [object, "null"]
            required: [p50_ms, p95_ms, tasks]
            properties:
              p50_ms: {type: integer}
              p95_ms: {type: integer}
              tasks: {type: integer, description: The size of the sample.}
            description: From submission to completion, over the newest 500 done tasks of the last 24 hours.
          open:
            type: object
            description: Tasks that have not ended.
            required: [PENDING, ASSIGNED, RUNNING, RETRY_WAIT, UNCERTAIN, MANUAL]
            properties:
              PENDING: {type: integer}
              ASSIGNED: {type: integer}
              RUNNING: {type: integer}
              RETRY_WAIT: {type: integer}
              UNCERTAIN: {type: integer}
              MANUAL: {type: integer}
          queued: {type: integer, description: "Pending, assigned, or waiting for a retry."}
          hours:
            type: array
            description: The last 24 hours, the current one last.
            items:
              type: object
              required: [begins, done, failed]
              properties:
                begins: {type: string, format: date-time}
                done: {type: integer}
                failed: {type: integer, description: Failed or expired.}
          in_review:
            type: array
            description: The newest five tasks in manual review.
            items: {$ref: AgencyRecentTask}
          failures:
            type: array
            description: The newest five failed or expired tasks of the last 24 hours.
            items: {$ref: AgencyRecentTask}
      offices:
        type: [array, "null"]
        items:
          type: object
          required: [office, name, terminals, online, busy]
          properties:
            office: {type: string}
            name: {type: string}
            terminals: {type: integer, description: Without disabled ones.}
            online: {type: integer}
            busy: {type: integer}
      callbacks:
        type: [object, "null"]
        required: [waiting, given_up, stopped, counted_to]
        properties:
          waiting: {type: integer}
          given_up: {type: integer}
          stopped: {type: integer}
          counted_to: {type: integer, description: Each count stops here.}

  AgencyEntry:
    type: object
    required: [id, at, from, to, amount, task_id]
    properties:
      id: {type: string}
      at: {type: string, format: date-time}
      from: {type: string}
      to: {type: string}
      amount:
        type: string
        pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
        description: 'Agency money, with four decimals: "12.3400".'
      task_id: {type: [string, "null"]}
      type: {type: [string, "null"], description: Of the task.}
      terminal_id: {type: [string, "null"], description: Where the task ended.}
  AgencyRecentTask:
    type: object
    required: [task, error]
    properties:
      task: {$ref: AgencyTask}
      error:
        type: string
        description: The start of the terminal's error text; empty without the permission to view the task.
