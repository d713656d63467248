defaults:
  tag: agency programs
  pool: none

operations:
  askTaskStatus:
    route: POST /api/task_status
    summary: Get a task's status
    description: "With `offset` it returns a part of the result instead: docs/agencies/api-and-signing.md."
    access: signature
    askedAgain: same
    body: TaskStatusRequest
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

  getTaskStatus:
    route: GET /api/task_status
    summary: Get a task's status
    access: signature
    parameters:
      - {name: task_id, in: query, required: true, description: A task_id., schema: {type: string}}
      - name: offset
        in: query
        required: false
        description: Returns this part of a long result instead.
        schema: {type: integer, minimum: 0}
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

  giveTask:
    route: POST /api/get_task
    summary: Poll for tasks as a terminal
    access: signature
    askedAgain: another
    body: GetTaskRequest
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

  reportResult:
    route: POST /api/report_result
    summary: Report a task's result
    access: signature
    bodyLimit: 10485760
    askedAgain: same
    body: ReportResultRequest
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

  enrolTerminal:
    route: POST /api/v1/agent/enrol
    summary: Enrol a terminal
    access: public
    askedAgain: same
    body: TerminalRequest
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

  registerTerminal:
    route: POST /api/v1/agent/register
    summary: Report that a terminal has started
    access: signature
    askedAgain: same
    body: TerminalRequest
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

  takeHeartbeat:
    route: POST /api/v1/agent/heartbeat
    summary: Send a terminal heartbeat
    access: signature
    bodyLimit: 9502720
    askedAgain: same
    body: TerminalRequest
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

  takeResultPart:
    route: PUT /api/v1/agent/tasks/{id}/result
    summary: Upload part of a long result
    access: signature
    bodyLimit: 262144
    parameters:
      - {name: id, in: path, required: true, description: A task_id., schema: {type: string}}
      - {name: lease, in: query, required: true, description: The lease., schema: {type: string}}
      - {name: offset, in: query, required: false, description: Where it begins., schema: {type: string}}
      - {name: sha256, in: query, required: true, description: "Of the part, in hex.", schema: {type: string}}
    body: {required: true, content: {application/octet-stream: {schema: {type: string, format: binary}}}}
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

  typeAsTerminal:
    route: POST /api/v1/agent/host/commands
    summary: Send a host command as a terminal
    access: signature
    askedAgain: key_in_body
    body: HostCommand
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

  queryAv:
    route: POST /api/query_av
    summary: Query availability
    access: signature
    permission: {zh: 代理：查询余位, en: "Agencies: query availability", roles: [clerk], scoped: true}
    askedAgain: key_in_body
    body: QueryAvRequest
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

  bookPnr:
    route: POST /api/book_pnr
    summary: Book
    access: signature
    permission: {zh: 代理：预订 PNR, en: "Agencies: book", roles: [clerk], scoped: true}
    askedAgain: key_in_body
    body: BookPnrRequest
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

  extractPnr:
    route: POST /api/extract_pnr
    summary: Read a booking
    access: signature
    permission: {zh: 代理：提取 PNR, en: "Agencies: read a booking", roles: [clerk], scoped: true}
    askedAgain: key_in_body
    body: ExtractPnrRequest
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

  cancelPassenger:
    route: POST /api/cancel_passenger
    summary: Cancel passengers of a booking
    access: signature
    permission: {zh: 代理：取消旅客, en: "Agencies: cancel a passenger", roles: [clerk], scoped: true}
    askedAgain: key_in_body
    body: CancelPassengerRequest
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

  cancelPnr:
    route: POST /api/cancel_pnr
    summary: Cancel a booking
    access: signature
    permission: {zh: 代理：取消 PNR, en: "Agencies: cancel a booking", roles: [clerk], scoped: true}
    askedAgain: key_in_body
    body: CancelPnrRequest
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

  issueTicket:
    route: POST /api/issue_ticket
    summary: Issue tickets
    access: signature
    permission: {zh: 代理：出票, en: "Agencies: issue tickets", roles: [clerk], scoped: true}
    askedAgain: key_in_body
    body: IssueTicketRequest
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

  extractTicketNo:
    route: POST /api/extract_ticket_no
    summary: Ticket numbers of a booking
    access: signature
    permission: {zh: 代理：提取票号, en: "Agencies: read ticket numbers", roles: [clerk], scoped: true}
    askedAgain: key_in_body
    body: ExtractTicketNoRequest
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

  authorizePnr:
    route: POST /api/authorize_pnr
    summary: Let another office read a booking
    access: signature
    permission: {zh: 代理：授权 PNR, en: "Agencies: share a booking with an office", roles: [clerk], scoped: true}
    askedAgain: key_in_body
    body: AuthorizePnrRequest
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

  changeTicket:
    route: POST /api/change_ticket
    summary: Change rail tickets
    description: Whoever may issue tickets may also change them.
    access: signature
    permission: {zh: 代理：改签, en: "Agencies: change tickets", roles: [clerk], scoped: true}
    askedAgain: key_in_body
    body: ChangeTicketRequest
    responses:
      200: {description: "Done, where `code` is 0.", schema: SignedAnswer}
      default: {description: "Refused: `code` says why.", schema: SignedAnswer}

schemas:
  SignedAnswer:
    type: object
    required: [code, msg, requestId, data, serverTime]
    properties:
      code: {type: integer, description: "0: it was done."}
      msg: {type: string}
      requestId: {type: string}
      data: {description: "What was asked for, or null."}
      serverTime: {type: integer, description: Seconds since 1970.}
      taskId: {type: string}
      replayed: {type: boolean, description: The request came before.}
      nextPollMs: {type: integer}
      signals: {type: object, additionalProperties: true}

  TerminalRequest:
    type: object
    additionalProperties: true
    description: docs/agencies/terminals.md

  SignedPassenger:
    type: object
    required: [name]
    properties:
      name: {type: string}
      idNo: {type: string, description: "Required to book a train. Spaces, dashes, full-width forms and case do not matter."}
      idType: {type: string, description: "NI (the default), PP or ID."}
      type: {type: string, description: "ADT, CHD or INF (on a lap). To book a train, also a code of the operator's passenger types."}
      extras: {type: array, maxItems: 16, items: {type: string}, description: "To book a train: codes of extras. Repeat a code for more than one."}
      birthday: {type: string, description: Flights only., format: date}
      idExpiry: {type: string, description: Flights only., format: date}
      nationality: {type: string, description: Flights only.}
      gender: {type: string, description: Flights only.}
      phone: {type: string, description: Flights only.}
      ticketNo: {type: string, description: "Flights only: 13 digits, such as 999-1234567890."}

  QueryAvRequest:
    type: object
    properties:
      from:
        type: string
        pattern: ^[A-Za-z]{3}$
        description: A station code in capitals, or an IATA airport or city code.
      to: {type: string, pattern: "^[A-Za-z]{3}$", description: "A station code in capitals, or an IATA airport or city code."}
      date: {type: string, format: date}
      train: {type: string}
      class: {type: string, description: A class letter (docs/agencies/host-commands.md).}
      trainTypes: {type: string, pattern: "^[A-Z0]+$", description: "The first letters of the trains to show, such as GD. 0 stands for trains without a letter."}
      maxFare: {type: [string, number], description: "The highest fare to show, in the agency currency for one seat."}
      office: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: The office that does the work.}
      callbackUrl: {type: string, description: An http or https URL on a port and address that the operator allows.}
      priority: {type: [integer, string], description: From 1 (most urgent) to 5.}
      username: {type: string, description: In any case.}
      api_key: {type: string}
      requestId: {type: string, pattern: "^[A-Za-z0-9_:.-]{8,64}$"}
      sign_type: {type: string, enum: [MD5, HMAC-SHA256]}
      timestamp: {type: [integer, string], description: "Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00."}
      sign: {type: string}
      biz_content:
        type: string
        description: The operation's parameters as a JSON object in a string, instead of at the top level.
      kind:
        type: string
        enum: [rail, air]
        description: The kind of office that does the task. Needed only if you have both kinds and nothing else decides.
      extra:
        type: [object, string]
        additionalProperties: true
        description: "Flights only: any JSON object of up to 5 levels and 32 KiB, which the terminal gets unchanged."
      terminal_id: {type: [string, integer], description: The terminal that does the task.}
      terminal_ids:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Terminal ids, as a list or with commas. One of them does the task.
      terminals:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Another name for `terminal_ids`.
      for_each: {type: [boolean, string, integer], description: "true: every chosen terminal does it, as a task of its own."}
      group: {type: string, description: Only terminals of this group.}
      airline: {type: string, description: A two-character airline code. It may be left out when `flight` starts with it.}
      flight: {type: [string, integer], description: "CA1501, or 1501 with `airline`."}
      cabin: {type: string, description: A booking class such as Y.}
      segments:
        type: array
        minItems: 1
        maxItems: 16
        items: {$ref: FlightSegment}
        description: Flights, in place of from, to, date, airline, flight and cabin.
    anyOf: [{required: [from, to, date]}, {required: [biz_content]}, {required: [segments]}]

  BookPnrRequest:
    type: object
    properties:
      from:
        type: string
        pattern: ^[A-Za-z]{3}$
        description: A station code in capitals, or an IATA airport or city code.
      to: {type: string, pattern: "^[A-Za-z]{3}$", description: "A station code in capitals, or an IATA airport or city code."}
      date: {type: string, format: date}
      train: {type: string}
      trainTypes: {type: string, pattern: "^[A-Z0]+$", description: "First letters, such as GD. A train with another is refused."}
      class: {type: string, description: A class letter (docs/agencies/host-commands.md).}
      passengers:
        type: array
        minItems: 1
        maxItems: 99
        items: {$ref: SignedPassenger}
        description: At most 9 for a train.
      contact: {type: string}
      product: {type: string, description: "Trains only: the code of a fare that query_av lists."}
      promoCode: {type: string, description: Trains only.}
      office: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: The office that does the work.}
      callbackUrl: {type: string, description: An http or https URL on a port and address that the operator allows.}
      priority: {type: [integer, string], description: From 1 (most urgent) to 5.}
      username: {type: string, description: In any case.}
      api_key: {type: string}
      requestId: {type: string, pattern: "^[A-Za-z0-9_:.-]{8,64}$"}
      sign_type: {type: string, enum: [MD5, HMAC-SHA256]}
      timestamp: {type: [integer, string], description: "Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00."}
      sign: {type: string}
      biz_content:
        type: string
        description: The operation's parameters as a JSON object in a string, instead of at the top level.
      kind:
        type: string
        enum: [rail, air]
        description: The kind of office that does the task. Needed only if you have both kinds and nothing else decides.
      extra:
        type: [object, string]
        additionalProperties: true
        description: "Flights only: any JSON object of up to 5 levels and 32 KiB, which the terminal gets unchanged."
      terminal_id: {type: [string, integer], description: The terminal that does the task.}
      terminal_ids:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Terminal ids, as a list or with commas. One of them does the task.
      terminals:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Another name for `terminal_ids`.
      for_each: {type: [boolean, string, integer], description: "true: every chosen terminal does it, as a task of its own."}
      group: {type: string, description: Only terminals of this group.}
      airline: {type: string, description: A two-character airline code. It may be left out when `flight` starts with it.}
      flight: {type: [string, integer], description: "CA1501, or 1501 with `airline`."}
      cabin: {type: string, description: A booking class such as Y.}
      segments:
        type: array
        minItems: 1
        maxItems: 16
        items: {$ref: FlightSegment}
        description: Flights, in place of from, to, date, airline, flight and cabin.
    anyOf:
      - {required: [from, to, date, train, class, passengers]}
      - {required: [biz_content]}
      - {required: [from, to, date, flight, passengers]}
      - {required: [segments, passengers]}

  ExtractPnrRequest:
    type: object
    properties:
      pnr: {type: string, minLength: 5, maxLength: 6}
      office: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: The office that does the work.}
      callbackUrl: {type: string, description: An http or https URL on a port and address that the operator allows.}
      priority: {type: [integer, string], description: From 1 (most urgent) to 5.}
      username: {type: string, description: In any case.}
      api_key: {type: string}
      requestId: {type: string, pattern: "^[A-Za-z0-9_:.-]{8,64}$"}
      sign_type: {type: string, enum: [MD5, HMAC-SHA256]}
      timestamp: {type: [integer, string], description: "Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00."}
      sign: {type: string}
      biz_content:
        type: string
        description: The operation's parameters as a JSON object in a string, instead of at the top level.
      kind:
        type: string
        enum: [rail, air]
        description: The kind of office that does the task. Needed only if you have both kinds and nothing else decides.
      extra:
        type: [object, string]
        additionalProperties: true
        description: "Flights only: any JSON object of up to 5 levels and 32 KiB, which the terminal gets unchanged."
      terminal_id: {type: [string, integer], description: The terminal that does the task.}
      terminal_ids:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Terminal ids, as a list or with commas. One of them does the task.
      terminals:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Another name for `terminal_ids`.
      for_each: {type: [boolean, string, integer], description: "true: every chosen terminal does it, as a task of its own."}
      group: {type: string, description: Only terminals of this group.}
    anyOf: [{required: [pnr]}, {required: [biz_content]}]

  CancelPassengerRequest:
    type: object
    properties:
      pnr: {type: string, minLength: 5, maxLength: 6}
      passengers:
        type: array
        minItems: 1
        maxItems: 99
        items: {$ref: SignedPassenger}
        description: At most 9 for a train.
      office: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: The office that does the work.}
      callbackUrl: {type: string, description: An http or https URL on a port and address that the operator allows.}
      priority: {type: [integer, string], description: From 1 (most urgent) to 5.}
      username: {type: string, description: In any case.}
      api_key: {type: string}
      requestId: {type: string, pattern: "^[A-Za-z0-9_:.-]{8,64}$"}
      sign_type: {type: string, enum: [MD5, HMAC-SHA256]}
      timestamp: {type: [integer, string], description: "Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00."}
      sign: {type: string}
      biz_content:
        type: string
        description: The operation's parameters as a JSON object in a string, instead of at the top level.
      kind:
        type: string
        enum: [rail, air]
        description: The kind of office that does the task. Needed only if you have both kinds and nothing else decides.
      extra:
        type: [object, string]
        additionalProperties: true
        description: "Flights only: any JSON object of up to 5 levels and 32 KiB, which the terminal gets unchanged."
      terminal_id: {type: [string, integer], description: The terminal that does the task.}
      terminal_ids:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Terminal ids, as a list or with commas. One of them does the task.
      terminals:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Another name for `terminal_ids`.
      for_each: {type: [boolean, string, integer], description: "true: every chosen terminal does it, as a task of its own."}
      group: {type: string, description: Only terminals of this group.}
    anyOf: [{required: [pnr, passengers]}, {required: [biz_content]}]

  CancelPnrRequest:
    type: object
    properties:
      pnr: {type: string, minLength: 5, maxLength: 6}
      refund: {type: [boolean, string], description: "For a train: `true` refunds issued tickets, less their fees. Without it a ticketed PNR is refused."}
      office: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: The office that does the work.}
      callbackUrl: {type: string, description: An http or https URL on a port and address that the operator allows.}
      priority: {type: [integer, string], description: From 1 (most urgent) to 5.}
      username: {type: string, description: In any case.}
      api_key: {type: string}
      requestId: {type: string, pattern: "^[A-Za-z0-9_:.-]{8,64}$"}
      sign_type: {type: string, enum: [MD5, HMAC-SHA256]}
      timestamp: {type: [integer, string], description: "Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00."}
      sign: {type: string}
      biz_content:
        type: string
        description: The operation's parameters as a JSON object in a string, instead of at the top level.
      kind:
        type: string
        enum: [rail, air]
        description: The kind of office that does the task. Needed only if you have both kinds and nothing else decides.
      extra:
        type: [object, string]
        additionalProperties: true
        description: "Flights only: any JSON object of up to 5 levels and 32 KiB, which the terminal gets unchanged."
      terminal_id: {type: [string, integer], description: The terminal that does the task.}
      terminal_ids:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Terminal ids, as a list or with commas. One of them does the task.
      terminals:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Another name for `terminal_ids`.
      for_each: {type: [boolean, string, integer], description: "true: every chosen terminal does it, as a task of its own."}
      group: {type: string, description: Only terminals of this group.}
    anyOf: [{required: [pnr]}, {required: [biz_content]}]

  IssueTicketRequest:
    type: object
    properties:
      pnr: {type: string, minLength: 5, maxLength: 6}
      maxFare:
        type: [string, number]
        description: In the agency currency. The default is the fare that was reported for the booking. For a flight with neither, or with 0, the fare is not billed
          here.
      office: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: The office that does the work.}
      callbackUrl: {type: string, description: An http or https URL on a port and address that the operator allows.}
      priority: {type: [integer, string], description: From 1 (most urgent) to 5.}
      username: {type: string, description: In any case.}
      api_key: {type: string}
      requestId: {type: string, pattern: "^[A-Za-z0-9_:.-]{8,64}$"}
      sign_type: {type: string, enum: [MD5, HMAC-SHA256]}
      timestamp: {type: [integer, string], description: "Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00."}
      sign: {type: string}
      biz_content:
        type: string
        description: The operation's parameters as a JSON object in a string, instead of at the top level.
      kind:
        type: string
        enum: [rail, air]
        description: The kind of office that does the task. Needed only if you have both kinds and nothing else decides.
      extra:
        type: [object, string]
        additionalProperties: true
        description: "Flights only: any JSON object of up to 5 levels and 32 KiB, which the terminal gets unchanged."
      terminal_id: {type: [string, integer], description: The terminal that does the task.}
      terminal_ids:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Terminal ids, as a list or with commas. One of them does the task.
      terminals:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Another name for `terminal_ids`.
      for_each: {type: [boolean, string, integer], description: "true: every chosen terminal does it, as a task of its own."}
      group: {type: string, description: Only terminals of this group.}
    anyOf: [{required: [pnr]}, {required: [biz_content]}]

  ChangeTicketRequest:
    type: object
    properties:
      pnr: {type: string, minLength: 5, maxLength: 6}
      from: {type: string, pattern: "^[A-Z]{3}$", description: Where the new ride starts.}
      to: {type: string, pattern: "^[A-Z]{3}$"}
      date: {type: string, format: date}
      train: {type: string}
      class: {type: string, description: A class letter (docs/agencies/host-commands.md).}
      product: {type: string, description: The code of a fare that query_av lists.}
      passengers: {type: array, minItems: 1, maxItems: 9, items: {$ref: SignedPassenger}, description: By name. The default is all.}
      segment:
        type: [integer, string]
        description: The place of the old ride among the PNR's live segments, from 1. The default is the one between these stations, or the only one.
      maxFare: {type: [string, number], description: "The most to pay for the change, with its fee. The default is 0."}
      office: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: The office that does the work.}
      callbackUrl: {type: string, description: An http or https URL on a port and address that the operator allows.}
      priority: {type: [integer, string], description: From 1 (most urgent) to 5.}
      username: {type: string, description: In any case.}
      api_key: {type: string}
      requestId: {type: string, pattern: "^[A-Za-z0-9_:.-]{8,64}$"}
      sign_type: {type: string, enum: [MD5, HMAC-SHA256]}
      timestamp: {type: [integer, string], description: "Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00."}
      sign: {type: string}
      biz_content:
        type: string
        description: The operation's parameters as a JSON object in a string, instead of at the top level.
      kind: {type: string, enum: [rail]}
      terminal_id: {type: [string, integer], description: The terminal that does the task.}
      terminal_ids:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Terminal ids, as a list or with commas. One of them does the task.
      terminals:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Another name for `terminal_ids`.
      for_each: {type: [boolean, string, integer], description: "true: every chosen terminal does it, as a task of its own."}
      group: {type: string, description: Only terminals of this group.}
    anyOf: [{required: [pnr, from, to, date, train, class]}, {required: [biz_content]}]

  ExtractTicketNoRequest:
    type: object
    properties:
      pnr: {type: string, minLength: 5, maxLength: 6}
      office: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: The office that does the work.}
      callbackUrl: {type: string, description: An http or https URL on a port and address that the operator allows.}
      priority: {type: [integer, string], description: From 1 (most urgent) to 5.}
      username: {type: string, description: In any case.}
      api_key: {type: string}
      requestId: {type: string, pattern: "^[A-Za-z0-9_:.-]{8,64}$"}
      sign_type: {type: string, enum: [MD5, HMAC-SHA256]}
      timestamp: {type: [integer, string], description: "Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00."}
      sign: {type: string}
      biz_content:
        type: string
        description: The operation's parameters as a JSON object in a string, instead of at the top level.
      kind:
        type: string
        enum: [rail, air]
        description: The kind of office that does the task. Needed only if you have both kinds and nothing else decides.
      extra:
        type: [object, string]
        additionalProperties: true
        description: "Flights only: any JSON object of up to 5 levels and 32 KiB, which the terminal gets unchanged."
      terminal_id: {type: [string, integer], description: The terminal that does the task.}
      terminal_ids:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Terminal ids, as a list or with commas. One of them does the task.
      terminals:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Another name for `terminal_ids`.
      for_each: {type: [boolean, string, integer], description: "true: every chosen terminal does it, as a task of its own."}
      group: {type: string, description: Only terminals of this group.}
    anyOf: [{required: [pnr]}, {required: [biz_content]}]

  AuthorizePnrRequest:
    type: object
    properties:
      pnr: {type: string, minLength: 5, maxLength: 6}
      office: {type: string, pattern: "^[A-Za-z0-9]{3,10}$", description: The office that may read the booking from now on.}
      callbackUrl: {type: string, description: An http or https URL on a port and address that the operator allows.}
      priority: {type: [integer, string], description: From 1 (most urgent) to 5.}
      username: {type: string, description: In any case.}
      api_key: {type: string}
      requestId: {type: string, pattern: "^[A-Za-z0-9_:.-]{8,64}$"}
      sign_type: {type: string, enum: [MD5, HMAC-SHA256]}
      timestamp: {type: [integer, string], description: "Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00."}
      sign: {type: string}
      biz_content:
        type: string
        description: The operation's parameters as a JSON object in a string, instead of at the top level.
      kind:
        type: string
        enum: [rail, air]
        description: The kind of office that does the task. Needed only if you have both kinds and nothing else decides.
      extra:
        type: [object, string]
        additionalProperties: true
        description: "Flights only: any JSON object of up to 5 levels and 32 KiB, which the terminal gets unchanged."
      terminal_id: {type: [string, integer], description: The terminal that does the task.}
      terminal_ids:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Terminal ids, as a list or with commas. One of them does the task.
      terminals:
        type: [array, string, integer]
        items: {type: [string, integer]}
        description: Another name for `terminal_ids`.
      for_each: {type: [boolean, string, integer], description: "true: every chosen terminal does it, as a task of its own."}
      group: {type: string, description: Only terminals of this group.}
    anyOf: [{required: [pnr, office]}, {required: [biz_content]}]

  TaskStatusRequest:
    type: object
    properties:
      task_id: {type: string}
      offset: {type: [integer, string], description: Returns this part of a long result instead.}
      username: {type: string, description: In any case.}
      api_key: {type: string}
      requestId: {type: string, pattern: "^[A-Za-z0-9_:.-]{8,64}$"}
      sign_type: {type: string, enum: [MD5, HMAC-SHA256]}
      timestamp: {type: [integer, string], description: "Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00."}
      sign: {type: string}
      biz_content:
        type: string
        description: The operation's parameters as a JSON object in a string, instead of at the top level.
    anyOf: [{required: [task_id]}, {required: [biz_content]}]

  GetTaskRequest:
    type: object
    properties:
      terminal_id: {type: string, description: Must match X-CP-Key.}
      wait: {type: integer, minimum: 0, maximum: 25}
      max: {type: integer, minimum: 1, maximum: 16}
      leases: {type: array, maxItems: 16, items: {type: string}}

  ReportResultRequest:
    type: object
    required: [task_id, status]
    properties:
      terminal_id: {type: [string, integer, "null"], description: Must match X-CP-Key.}
      task_id: {type: string}
      leaseId: {type: [string, "null"], description: "Without it the report is late, unless the terminal is simple."}
      status:
        type: string
        enum: [DONE, 已完成, FAILED, 失败, TRY_LATER, NOT_DONE, UNKNOWN, SUCCESS, SUCCEEDED, OK, COMPLETED, 完成, 成功, FAIL, FAILURE, ERROR]
        description: Letter case is ignored.
      result: {description: "Any JSON up to 256 KiB. The server reads its code, pnr, fare and refund."}
      upload:
        type: [object, "null"]
        required: [bytes, sha256]
        properties:
          bytes: {type: integer, minimum: 1}
          sha256: {type: string}
      error_message: {type: [string, "null"]}
      pnr: {type: [string, "null"], minLength: 6, maxLength: 6}
      tickets: {type: [integer, "null"], minimum: 0, maximum: 99}
      fare: {type: [string, "null"], description: A decimal amount in the agency currency.}
      log:
        type: [array, string, "null"]
        description: The commands and screens of this attempt, or one transcript. It is cut to 4 KiB a command, 8 KiB a screen and about 64 KiB in all.
        items:
          type: [object, string]
          properties:
            command: {type: [string, "null"]}
            screen: {type: [string, "null"]}
            at: {type: [string, "null"], format: date-time}
      screen:
        type: [object, "null"]
        required: [kind, body]
        properties:
          kind: {type: string, enum: [text, svg, png, jpeg]}
          body: {type: string, description: "Text or SVG up to 16 KiB, or the base64 of a picture up to 6 MiB."}

  FlightSegment:
    type: object
    required: [from, to, date]
    properties:
      from: {type: string, description: An IATA airport or city code.}
      to: {type: string, description: An IATA airport or city code.}
      date: {type: string, format: date}
      airline: {type: string, description: A two-character airline code. It may be left out when `flight` starts with it.}
      flight: {type: [string, integer], description: "CA1501, or 1501 with `airline`."}
      cabin: {type: string, description: A booking class such as Y.}
