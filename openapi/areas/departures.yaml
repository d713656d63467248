defaults:
  tag: staff
  priority: money
  pool: none

operations:
  getRun:
    route: GET /api/v1/admin/departures/{id}
    summary: Get a departure's operating status
    permission:
      zh: 查看班次开行情况
      en: View a departure's operating status
      roles: [dispatcher, clerk, gate, support, auditor]
    parameters: [DepartureId]
    responses:
      200: {description: As it is now., schema: DepartureRun}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  cancelRun:
    route: POST /api/v1/admin/departures/{id}/cancel
    summary: Cancel a departure
    description: Passengers are moved or refunded in full. Those whom the news does not reach are in `GET /api/v1/admin/passenger-calls`.
      A departure on its way is shortened to the stop that it has reached. A repeated request is refused as `already_cancelled`, unless it has `move_to` for tickets that were kept.
    permission: {zh: 停运班次, en: Cancel a departure, roles: [dispatcher]}
    audit: with_response
    askedAgain: same
    parameters: [DepartureId]
    body: {required: false, schema: CancelRun}
    responses:
      200: {description: As it is now; passengers are moved or refunded next., schema: DepartureRun}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  shortenRun:
    route: POST /api/v1/admin/departures/{id}/shorten
    summary: Shorten a departure's route
    description: Passengers booked beyond the new ends are moved or refunded in full.
    permission: {zh: 变更班次运行区间, en: Shorten a departure, roles: [dispatcher]}
    audit: with_response
    askedAgain: same
    parameters: [DepartureId]
    body: {required: true, x-unchecked: [required], schema: ShortenRun}
    responses:
      200: {description: As it is now; passengers are moved or refunded next., schema: DepartureRun}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  restockRun:
    route: POST /api/v1/admin/departures/{id}/restock
    summary: Change a departure's formation
    description: Passengers keep their seat if it exists in the new formation. Others get another seat in the same class, with each party
      together. Anyone left without a seat is moved or refunded in full.
    permission: {zh: 更换车型, en: Change the vehicle of a departure, roles: [dispatcher]}
    audit: with_response
    askedAgain: same
    parameters: [DepartureId]
    body: {required: true, x-unchecked: [required], schema: RestockRun}
    responses:
      200: {description: As it is now; passengers are moved or refunded next., schema: DepartureRun}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  reportBreakdown:
    route: POST /api/v1/admin/departures/{id}/breakdown
    summary: Handle a breakdown
    description: Only what is not travelled yet is touched. Passengers who find no seat keep their tickets, and choose a new route or a
      refund. Their barcodes follow them.
    permission: {zh: 处理车辆故障, en: Handle a breakdown, roles: [dispatcher]}
    audit: with_response
    pool: catalog
    askedAgain: same
    parameters: [DepartureId]
    body: {required: true, schema: Breakdown}
    responses:
      200:
        description: It is in force; passengers are moved next.
        schema:
          type: object
          required: [departure_id]
          additionalProperties: false
          properties:
            departure_id: {type: string}
            relief_id: {type: string, description: The relief departure.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  delayRun:
    route: POST /api/v1/admin/departures/{id}/delay
    summary: Announce a delay
    description: Passengers are notified from 5 minutes on, and again only when the delay changes substantially. Those who will miss a
      connection are offered another train. See docs/operations/delays-and-disruptions.md.
    permission: {zh: 发布班次晚点, en: Announce a delay, roles: [dispatcher]}
    audit: with_response
    askedAgain: same
    parameters: [DepartureId]
    body: {required: true, x-unchecked: [required], schema: DelayRun}
    responses:
      200: {description: As it is now. Repeating the request changes nothing., schema: DepartureRun}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  copyRun:
    route: POST /api/v1/admin/departures/{id}/copy
    summary: Add an extra departure
    description: A copy of this departure at another time, on sale at once. Imports keep it. A second one with the same number and times is
      refused as `departure_exists`.
    permission: {zh: 加开班次, en: Add an extra departure, roles: [dispatcher]}
    audit: with_response
    pool: catalog
    askedAgain: same
    parameters: [DepartureId]
    body:
      required: false
      schema:
        type: object
        required: [departs_at]
        additionalProperties: false
        properties:
          departs_at:
            x-max-bytes: 40
            type: string
            format: date-time
            description: When it leaves its first stop. All other times move as far.
          number: {x-max-bytes: 40, type: string, maxLength: 40, description: "Default: that of this departure."}
          formation: {x-max-bytes: 200, type: string, description: "Default: the one that is planned for this departure."}
    responses:
      200: {description: It is in force., schema: SingleDeparture}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  shiftRun:
    route: POST /api/v1/admin/departures/{id}/shift
    summary: Shift the times of a departure
    description: By up to six hours, before it leaves. Passengers keep their seats and are notified. The departure may get another id. Imports
      keep the change.
    permission: {zh: 调整单个班次的时刻, en: Shift the times of a departure, roles: [dispatcher]}
    audit: with_response
    pool: catalog
    askedAgain: same
    parameters: [DepartureId]
    body:
      required: false
      schema:
        type: object
        required: [departs_at]
        additionalProperties: false
        properties:
          departs_at:
            x-max-bytes: 40
            type: string
            format: date-time
            description: When it leaves its first stop. All other times move as far.
    responses:
      200: {description: It is in force., schema: SingleDeparture}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  setPlatform:
    route: POST /api/v1/admin/departures/{id}/platform
    summary: Announce the platform at a station
    description: Passengers who board there are notified when it replaces another one.
    permission: {zh: 发布站台, en: Announce a platform, roles: [dispatcher]}
    audit: with_response
    askedAgain: same
    parameters: [DepartureId]
    body: {required: true, x-unchecked: [required], schema: SetPlatform}
    responses:
      200: {description: As it is now. Repeating the request changes nothing., schema: DepartureRun}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  blockSeats:
    route: POST /api/v1/admin/departures/{id}/block
    summary: Withhold seats from sale
    description: A named seat that is held or sold is refused with `seat_taken`, and nothing is blocked. Of a whole coach, tickets stay
      valid, and each seat is blocked once it is free.
    permission: {zh: 封锁席位, en: Block seats, roles: [dispatcher]}
    audit: with_response
    askedAgain: same
    parameters: [DepartureId]
    body: {required: true, x-unchecked: [required], schema: BlockSeats}
    responses:
      200: {description: As it is now. Repeating the request changes nothing., schema: DepartureRun}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  releaseSeats:
    route: POST /api/v1/admin/departures/{id}/release
    summary: Put blocked seats on sale again
    description: The waitlist is served first.
    permission: {zh: 解除席位封锁, en: Release blocked seats, roles: [dispatcher]}
    audit: with_response
    askedAgain: same
    parameters: [DepartureId]
    body: {required: true, x-unchecked: [required], schema: BlockSeats}
    responses:
      200: {description: As it is now. Repeating the request changes nothing., schema: DepartureRun}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  closeRunSales:
    route: POST /api/v1/admin/departures/{id}/close
    summary: Stop selling a departure
    description: Tickets and holds stay valid.
    permission: {zh: 暂停班次售票, en: Close sales for a departure, roles: [dispatcher]}
    audit: with_response
    askedAgain: same
    parameters: [DepartureId]
    body: {required: false, schema: Empty}
    responses:
      200: {description: As it is now. Repeating the request changes nothing., schema: DepartureRun}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  openRunSales:
    route: POST /api/v1/admin/departures/{id}/open
    summary: Sell a departure again
    description: The waitlist is served first.
    permission: {zh: 恢复班次售票, en: Reopen sales for a departure, roles: [dispatcher]}
    audit: with_response
    askedAgain: same
    parameters: [DepartureId]
    body: {required: false, schema: Empty}
    responses:
      200: {description: As it is now. Repeating the request changes nothing., schema: DepartureRun}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listFormations:
    route: GET /api/v1/admin/formations
    summary: List formations
    permission: {zh: 查看车型, en: List vehicles, roles: [dispatcher, auditor]}
    responses:
      200: {description: Those of the timetable., schema: Formations}
    errors: [Unauthenticated, Forbidden]

schemas:
  DepartureRun:
    type: object
    description: A departure's operating status and the bookings that depend on it.
    required:
      [
        departure_id,
        service,
        numbers,
        kind,
        status,
        runs_from,
        runs_to,
        formation,
        tickets,
        waiting,
        settled,
        sales_closed,
        stops,
        blocked
      ]
    properties:
      departure_id: {type: string}
      service: {type: string}
      mode: {$ref: TransportMode}
      numbers: {type: array, items: {type: string}}
      kind: {type: string}
      status: {type: string, enum: [runs, shortened, cancelled, over]}
      runs_from: {$ref: StationRef}
      runs_to: {$ref: StationRef}
      formation: {type: string, description: The coaches.}
      tickets: {type: integer, minimum: 0, description: "Held or sold, and not given back."}
      waiting: {type: integer, minimum: 0, description: Orders that wait for seats.}
      settled: {type: boolean, description: Every passenger affected by a change has been moved or refunded.}
      sales_closed:
        type: boolean
        description: "The operator has stopped selling it for now: seats are still counted, but orders and waitlist requests are refused with
          `sales_closed`."
      stops:
        type: array
        items:
          type: object
          required: [station, delay_minutes]
          properties:
            station: {$ref: StationRef}
            delay_minutes: {type: integer, minimum: 0}
            early_minutes: {type: integer, minimum: 1, description: Present if the train is early here.}
            skipped: {type: boolean, description: Present if a realtime feed says that the train does not stop here.}
            platform: {type: string, description: Only where it is known.}
      blocked:
        type: array
        items:
          type: object
          required: [coach, from, to, seats]
          properties:
            coach: {type: string}
            from: {$ref: StationRef}
            to: {$ref: StationRef}
            seats: {type: array, items: {type: string}}
        description: Seats withheld from sale, by coach and stretch.

  CancelRun:
    type: object
    required: []
    properties:
      move_to: &move_to
        type: array
        maxItems: 16
        items: {type: string, x-unchecked: [type]}
        description: Departures to move passengers to, in order of preference. Anyone left without a seat is refunded in full.
      keep_tickets: &keep_tickets
        type: boolean
        description: Those left without a seat keep their tickets, and take a new route without paying again, or a refund. Whoever has not
          chosen is refunded when the departure closes. Passengers who are on their way always keep theirs.
      at:
        type: string
        x-max-bytes: 256
        description: "The last station that it has reached, by code or name; its first if it never left. Default: by its expected times."
    additionalProperties: false

  Breakdown:
    type: object
    required: [at, remedy]
    properties:
      at: {type: string, x-max-bytes: 256, description: "The station where the vehicle is, or the last that it has passed; by code or name."}
      remedy:
        type: string
        enum: [swap, relief, end]
        description: "`swap`: another vehicle goes on as this departure. `relief`: an extra departure starts at `at`. `end`: it ends there."
      reached: {type: boolean, description: "False if the vehicle is still on its way to `at`; not with `swap`. Default: true."}
      only_unseated: {type: boolean, description: "The departure goes on as it is, and only kept tickets are moved; not with `swap`."}
      continues_at: {type: string, x-max-bytes: 40, format: date-time, description: "When the other vehicle leaves `at`. Required unless it ends."}
      formation: {type: string, x-max-bytes: 64, maxLength: 64, description: "The other vehicle. Default: of the same kind."}
      number: {type: string, x-max-bytes: 40, maxLength: 40, description: "Of the relief departure. Default: this one's, with an R."}
      drivers:
        type: array
        maxItems: 10
        items: {type: string, x-max-bytes: 64}
        description: Usernames of those who drive the other vehicle.
      move_to: *move_to
    additionalProperties: false

  ShortenRun:
    type: object
    required: [from, to]
    properties:
      from: {type: string, x-max-bytes: 256, description: "The first station it still calls at, by code or name."}
      to: {type: string, x-max-bytes: 256, description: The last one.}
      move_to: *move_to
      keep_tickets: *keep_tickets
    additionalProperties: false

  RestockRun:
    type: object
    required: [formation]
    properties:
      formation: {type: string, x-max-bytes: 64, maxLength: 64, description: "The name of other coaches, one of `formations`."}
      move_to: *move_to
      keep_tickets: *keep_tickets
    additionalProperties: false

  Formations:
    type: object
    required: [formations]
    properties:
      formations:
        type: array
        items:
          type: object
          required: [name, seats]
          properties:
            name: {type: string}
            seats: {type: integer, minimum: 0}

  DelayRun:
    type: object
    required: [minutes]
    properties:
      minutes: {type: integer, minimum: 0, maximum: 2880, description: 0 clears the delay.}
      from:
        type: string
        description: "The station from which on the delay applies, by code or name; default: the first. Earlier stops keep their delays."
        x-max-bytes: 256
    additionalProperties: false

  SetPlatform:
    type: object
    required: [station, platform]
    properties:
      station: {type: string, x-max-bytes: 256, description: By code or name.}
      platform:
        type: [string, "null"]
        maxLength: 32
        description: At most 32 bytes; null or empty clears it.
        examples: [7A]
        x-max-bytes: 32
        x-empty: allowed
    additionalProperties: false

  BlockSeats:
    type: object
    required: [seats]
    properties:
      seats:
        type: array
        items:
          type: object
          required: [coach]
          properties:
            coach: {type: string, x-max-bytes: 16, description: As printed., maxLength: 16, examples: ["05"]}
            seat: {type: string, x-max-bytes: 16, description: "As printed; left out: the whole coach.", maxLength: 16, examples: [12F]}
          additionalProperties: false
        minItems: 1
        maxItems: 256
      from: {type: string, x-max-bytes: 256, description: "Station; default: the first."}
      to: {type: string, x-max-bytes: 256, description: "Station; default: the last."}
    additionalProperties: false

  SingleDeparture:
    type: object
    required: [departure_id, version, impact]
    additionalProperties: false
    properties:
      departure_id: {type: string, description: Of the new or shifted departure.}
      version: {type: integer, description: The catalog version that has it.}
      impact: {$ref: CatalogImpact}
