defaults:
  tag: staff
  pool: agency

operations:
  listTerminals:
    route: GET /api/v1/admin/agency/terminals
    summary: List terminals
    description: In order of id. Without `limit`, all terminals that match.
    permission: {zh: 查看终端, en: List terminals, roles: [support, auditor, technician], scoped: true}
    parameters:
      - name: q
        in: query
        required: false
        description: Words that must all occur in the office, PID, name, group or remark, or be the id.
        schema: {type: string}
      - {name: office, in: query, required: false, description: An office number., schema: {type: string}}
      - {name: group, in: query, required: false, description: A group name., schema: {type: string}}
      - name: status
        in: query
        required: false
        description: Deleted terminals are listed only with `deleted`.
        schema: {type: string, enum: [online, busy, quiet, offline, disabled, deleted], x-unchecked: [enum]}
      - {name: before, in: query, required: false, description: The `next` of the previous page., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: Page size. Adds `next` and `facets` to the response.
        schema: {type: integer, minimum: 1, maximum: 500}
    responses:
      200: {description: Done., schema: AgencyTerminals}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getTerminal:
    route: GET /api/v1/admin/agency/terminals/{id}
    summary: Get a terminal with its queue, tasks and bookings
    permission: {zh: 查看终端详情, en: View a terminal, roles: [support, technician], scoped: true}
    parameters:
      - {name: id, in: path, required: true, description: A terminal_id., schema: {type: string}}
      - name: deleted
        in: query
        required: false
        description: With `true`, a deleted terminal is found too.
        schema: {type: boolean, x-unchecked: [type]}
    responses:
      200: {description: Done., schema: AgencyTerminalDetail}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  addTerminal:
    route: POST /api/v1/admin/agency/terminals
    summary: Add a terminal
    permission: {zh: 添加终端, en: Add terminals, roles: [technician], scoped: true}
    audit: with_summary
    askedAgain: another
    body: AgencyTerminalWish
    responses:
      201: {description: Done., schema: AgencyTerminal}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  changeTerminal:
    route: PUT /api/v1/admin/agency/terminals/{id}
    summary: Change a terminal
    description: What is left out stays as it is.
    permission: {zh: 修改终端, en: Change terminals, roles: [technician], scoped: true}
    audit: with_summary
    parameters: [{name: id, in: path, required: true, description: A terminal_id., schema: {type: string}}]
    body: AgencyTerminalWish
    responses:
      200: {description: Done., schema: AgencyTerminal}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  assignTerminal:
    route: PUT /api/v1/admin/agency/terminals/{id}/assignment
    summary: Assign a terminal to an administrator or a user
    description: Whoever has terminals assigned in an office sees and uses only those there. It applies at once, also to waiting tasks. What is
      left out stays as it is, and an empty name clears it.
    permission: {zh: 分配终端, en: Assign terminals, roles: [], scoped: true}
    audit: with_summary
    parameters: [{name: id, in: path, required: true, description: A terminal_id., schema: {type: string}}]
    body: AgencyTerminalAssignment
    responses:
      200: {description: Done., schema: AgencyTerminal}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  inviteTerminal:
    route: POST /api/v1/admin/agency/terminals/{id}/invitation
    summary: Create an enrolment code for a terminal
    permission: {zh: 生成终端注册码, en: Create a terminal's registration code, roles: [technician], scoped: true}
    audit: with_summary
    askedAgain: another
    parameters: [{name: id, in: path, required: true, description: A terminal_id., schema: {type: string}}]
    responses:
      200: {description: Done., schema: AgencyInvitation}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  watchTerminal:
    route: PUT /api/v1/admin/agency/terminals/{id}/watch
    summary: Subscribe to a terminal's offline alerts
    permission: {zh: 关注终端离线, en: Subscribe to a terminal's offline alerts, roles: [support, technician], scoped: true}
    audit: with_summary
    parameters: [{name: id, in: path, required: true, description: A terminal_id., schema: {type: string}}]
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  unwatchTerminal:
    route: DELETE /api/v1/admin/agency/terminals/{id}/watch
    summary: Unsubscribe from a terminal's offline alerts
    permission: {zh: 取消关注终端, en: Unsubscribe from a terminal's alerts, roles: [support, technician], scoped: true}
    audit: with_summary
    parameters: [{name: id, in: path, required: true, description: A terminal_id., schema: {type: string}}]
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  createTerminalSecret:
    route: POST /api/v1/admin/agency/terminals/{id}/secret
    summary: Create a terminal's secret
    description: For programs that do not enrol. The secret is shown once, and the previous one stops working.
    permission: {zh: 生成终端密钥, en: Create a terminal's secret, roles: [technician], scoped: true}
    audit: with_summary
    askedAgain: another
    parameters: [{name: id, in: path, required: true, description: A terminal_id., schema: {type: string}}]
    responses:
      200: {description: Done., schema: AgencyTerminalSecret}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  deleteTerminal:
    route: DELETE /api/v1/admin/agency/terminals/{id}
    summary: Delete a terminal
    description: Refused with `terminal_has_tasks` while it has unfinished tasks. Its secret and screens are deleted and its PID is free again.
      Its tasks keep their history.
    permission: {zh: 删除终端, en: Delete terminals, roles: [technician], scoped: true}
    audit: with_summary
    parameters: [{name: id, in: path, required: true, description: A terminal_id., schema: {type: string}}]
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  listTerminalPnrs:
    route: GET /api/v1/admin/agency/terminals/{id}/pnrs
    summary: List the PNRs that a terminal produced or ticketed
    permission: {zh: 查看终端的生产编码和出票编码, en: List a terminal's PNRs, roles: [support, technician], scoped: true}
    parameters:
      - {name: id, in: path, required: true, description: A terminal_id., schema: {type: string}}
      - name: kind
        in: query
        required: false
        description: Which list.
        schema: {type: string, enum: [produced, ticketed], default: produced}
      - {name: before, in: query, required: false, description: The `next` of the previous page., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: Page size.
        schema: {type: integer, minimum: 1, maximum: 500, default: 50}
    responses:
      200: {description: Done., schema: AgencyTerminalPnrs}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  listTerminalHistory:
    route: GET /api/v1/admin/agency/terminals/{id}/history
    summary: List a terminal's status changes
    permission: {zh: 查看终端状态变更, en: List a terminal's status changes, roles: [support, technician], scoped: true}
    parameters:
      - {name: id, in: path, required: true, description: A terminal_id., schema: {type: string}}
      - {name: before, in: query, required: false, description: The `next` of the previous page., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: Page size.
        schema: {type: integer, minimum: 1, maximum: 500, default: 50}
    responses:
      200: {description: Done., schema: AgencyTerminalHistory}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getScreenImage:
    route: GET /api/v1/admin/agency/terminals/{id}/screens/{name}
    summary: Download a terminal's screenshot
    permission: {zh: 查看终端截图, en: View terminal screenshots, roles: [support], scoped: true}
    parameters:
      - {name: id, in: path, required: true, description: A terminal_id., schema: {type: string}}
      - {name: name, in: path, required: true, description: An image_id., schema: {type: string}}
    responses:
      200:
        description: The picture as the terminal sent it.
        content:
          image/png: {schema: {type: string, format: binary}}
          image/jpeg: {schema: {type: string, format: binary}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getTerminalScreens:
    route: GET /api/v1/admin/agency/terminals/{id}/screens
    summary: Get a terminal's latest screens
    permission: {zh: 查看终端屏幕, en: View terminal screens, roles: [support], scoped: true}
    parameters: [{name: id, in: path, required: true, description: A terminal_id., schema: {type: string}}]
    responses:
      200: {description: Done., schema: AgencyScreens}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  askForScreen:
    route: POST /api/v1/admin/agency/terminals/{id}/screens
    summary: Ask a terminal for its screen
    permission: {zh: 请求终端屏幕, en: Request a terminal's screen, roles: [support], scoped: true}
    audit: with_summary
    askedAgain: another
    parameters: [{name: id, in: path, required: true, description: A terminal_id., schema: {type: string}}]
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

schemas:
  AgencyTerminal:
    type: object
    required:
      [
        terminal_id,
        office,
        pid,
        name,
        kind,
        remark,
        group,
        types,
        slots,
        queue,
        weight,
        mode,
        addresses,
        enrolled,
        online,
        waiting,
        running,
        done,
        failed,
        produced,
        ticketed,
        seen_at,
        version,
        system,
        cpu,
        memory,
        disk,
        commands,
        office_kind,
        simple,
        features,
        status,
        screen_at
      ]
    properties:
      terminal_id: {type: string}
      office: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: Three capital letters and three digits.}
      office_kind: {type: string, enum: [rail, air]}
      pid: {type: string}
      name: {type: string}
      kind: {type: string}
      remark: {type: string}
      group: {type: string}
      types:
        type: array
        items:
          type: string
          enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
      slots: {type: integer}
      queue: {type: integer}
      weight: {type: integer}
      mode: {type: string, enum: [active, quiet, disabled]}
      simple:
        type: boolean
        description: The terminal only polls and reports. A write that it does not report goes to manual review.
      features:
        type: array
        items: {type: string}
        description: "What its program declared when it last registered: `booking_options`, `change_ticket`, `refund_pnr`."
      addresses: {type: array, items: {type: string}}
      enrolled: {type: boolean}
      status: {type: string, enum: [online, busy, quiet, offline, disabled, deleted]}
      online: {type: boolean}
      waiting: {type: integer}
      running: {type: integer}
      done: {type: integer}
      failed: {type: integer}
      produced: {type: integer}
      ticketed: {type: integer}
      seen_at: {type: [string, "null"], format: date-time}
      screen_at: {type: [string, "null"], format: date-time, description: When it last sent a screen.}
      version: {type: string}
      system: {type: string}
      cpu: {type: integer}
      memory: {type: integer}
      disk: {type: integer}
      commands: {type: integer, description: "Typed at its host, ever."}
      administrator: {type: string, description: "The administrator it is assigned to, if any."}
      user: {type: string, description: "The user it is reserved for, if any."}

  AgencyTerminalAssignment:
    type: object
    properties:
      administrator:
        type: string
        description: The username of staff of any branch. Their roles then apply to the terminal and its tasks.
        x-max-bytes: 256
        x-empty: allowed
      user:
        type: string
        description: The username of a user with access to the office. The terminal then runs no other user's tasks.
        x-max-bytes: 256
        x-empty: allowed

  AgencyTerminals:
    type: object
    required: [terminals]
    properties:
      terminals: {type: array, items: {$ref: AgencyTerminal}}
      next: {type: [string, "null"], description: Pass as `before` for the next page; null on the last.}
      facets:
        type: object
        required: [counts, offices, groups]
        properties:
          counts:
            type: object
            required: [online, busy, quiet, offline, disabled]
            properties:
              online: {type: integer}
              busy: {type: integer}
              quiet: {type: integer}
              offline: {type: integer}
              disabled: {type: integer}
            description: Terminals by status, after the other filters.
          offices: {type: array, items: {type: string}}
          groups: {type: array, items: {type: string}}

  AgencyTerminalDetail:
    type: object
    x-extends: AgencyTerminal
    required: [queue_now, tasks, produced_pnrs, ticketed_pnrs, history, in_review]
    properties:
      queue_now: {type: array, items: {$ref: AgencyTask}}
      in_review:
        type: array
        description: Its tasks that are being verified or wait for a person.
        items: {$ref: AgencyTask}
      tasks: {type: array, items: {$ref: AgencyTask}}
      produced_pnrs:
        type: array
        items: {$ref: AgencyTerminalPnr}
      ticketed_pnrs:
        type: array
        items: {$ref: AgencyTerminalPnr}
      history:
        type: array
        items: {$ref: AgencyTerminalChange}
      more_in:
        type: array
        description: The names of the lists in this object that reached their limit.
        items: {type: string}
      watched: {type: boolean, description: The caller has subscribed to it with `watchTerminal`.}
      manages_office:
        type: boolean
        description: The caller administers all terminals of its office, which is needed to delete it or choose its administrator.

  AgencyTerminalWish:
    type: object
    properties:
      office: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: Three capital letters and three digits.}
      pid: {type: string, description: "1 to 16 capital letters and digits, unique in its office.", x-max-bytes: 2000, x-empty: allowed}
      name: {type: string, x-max-bytes: 2000, x-empty: allowed}
      kind: {type: string, default: host, description: What drives it., x-max-bytes: 2000, x-empty: allowed}
      remark: {type: string, x-max-bytes: 2000, x-empty: allowed}
      group: {type: string, x-max-bytes: 2000, x-empty: allowed}
      slots: {type: integer, minimum: 1, maximum: 16}
      queue: {type: integer, minimum: 1, maximum: 100}
      weight: {type: integer, minimum: 1, maximum: 100}
      types:
        type: array
        items:
          type: string
          enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
        maxItems: 9
        x-unindexed: true
      mode: {type: string, enum: [active, quiet, disabled]}
      simple:
        type: boolean
        description: The terminal only polls and reports. A write that it does not report goes to manual review.
      addresses: {type: array, items: {type: string, x-empty: allowed}, maxItems: 64, x-unindexed: true}

  AgencyInvitation:
    type: object
    required: [code, until]
    properties:
      code: {type: string, description: Makes one machine this terminal.}
      until: {type: string, format: date-time}

  AgencyScreens:
    type: object
    required: [screens, images]
    properties:
      screens:
        type: array
        items:
          type: object
          required: [at, kind, body]
          properties:
            at: {type: string, format: date-time}
            kind: {type: string, enum: [text, svg]}
            body: {type: string}
      images:
        type: array
        items:
          type: object
          required: [image_id, at, kind, width, height, bytes]
          properties:
            image_id: {type: string}
            at: {type: string, format: date-time}
            kind: {type: string, enum: [png, jpeg]}
            width: {type: integer}
            height: {type: integer}
            bytes: {type: integer}
        description: PNG and JPEG screenshots, newest first.

  AgencyTerminalSecret:
    type: object
    required: [terminal_id, secret]
    properties:
      terminal_id: {type: string}
      secret: {type: string}

  AgencyTerminalPnrs:
    type: object
    required: [pnrs, next]
    properties:
      pnrs:
        type: array
        items: {$ref: AgencyTerminalPnr}
      next: {type: [string, "null"], description: Pass as `before` for the next page; null on the last.}

  AgencyTerminalHistory:
    type: object
    required: [history, next]
    properties:
      history:
        type: array
        items: {$ref: AgencyTerminalChange}
      next: {type: [string, "null"], description: Pass as `before` for the next page; null on the last.}
  AgencyTerminalPnr:
    type: object
    required: [pnr, task_id, tickets, at]
    properties:
      pnr: {type: string, pattern: "^[A-Z0-9]{5,6}$"}
      task_id: {type: string}
      tickets: {type: integer}
      at: {type: string, format: date-time}
  AgencyTerminalChange:
    type: object
    required: [at, what, mode]
    properties:
      at: {type: string, format: date-time}
      what: {type: string, enum: [changed, online, offline]}
      mode: {type: string, enum: [active, quiet, disabled]}
