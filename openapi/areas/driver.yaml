defaults:
  tag: staff
  priority: money
  pool: counter

operations:
  getDepartureDrivers:
    route: GET /api/v1/admin/departures/{id}/drivers
    summary: Get the drivers of a departure
    permission: {zh: 查看班次的司机, en: See a departure's drivers, roles: [dispatcher, support, auditor]}
    priority: order_read
    audit: status_only
    pool: console
    parameters: [DepartureId]
    responses:
      200: {description: Its drivers., schema: DepartureDrivers}
    errors: &read_errors [Unauthenticated, Forbidden, NotFound, Unavailable]

  assignDrivers:
    route: PUT /api/v1/admin/departures/{id}/drivers
    summary: Assign drivers
    description: Each list that is given replaces the stored one. Anybody but a candidate is refused as `not_a_driver`.
    permission: {zh: 安排司机, en: Assign drivers, roles: [dispatcher]}
    audit: with_response
    pool: console
    parameters: [DepartureId]
    body: DriverAssignment
    responses:
      200: {description: Its drivers now., schema: DepartureDrivers}
    errors: &errors [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listDriverDepartures:
    route: GET /api/v1/admin/driver/departures
    summary: List the caller's departures
    description: From a week ahead until six hours after arrival. The other routes of drivers refuse anybody else's as `not_assigned`.
    permission: {zh: 查看自己的班次, en: List one's own departures, roles: [driver]}
    priority: order_read
    audit: by_handler
    pool: console
    responses:
      200: {description: "The first 200, by time.", schema: DriverDepartures}
    errors: [Unauthenticated, Forbidden, Unavailable]

  getDriverDeparture:
    route: GET /api/v1/admin/driver/departures/{id}
    summary: Get the stops and passengers of the caller's departure
    permission: {zh: 查看自己班次的旅客及姓名, en: "See the passengers of one's own departures, with names", roles: [driver]}
    priority: order_read
    audit: by_handler
    pool: console
    parameters: [DepartureId]
    responses:
      200: {description: All that boarding without a network needs., schema: DriverDeparture}
    errors: *read_errors

  scanOnBoard:
    route: POST /api/v1/admin/driver/departures/{id}/checkins
    summary: Check in a barcode on the caller's departure
    description: As `POST /api/v1/checkins` at a gate that serves this departure.
    permission: {zh: 在自己的班次扫码检票, en: Scan tickets on one's own departures, roles: [driver]}
    audit: without_bodies
    parameters: [DepartureId, IdempotencyKey]
    body: OnBoardScan
    responses:
      200: {description: They may board., schema: BoardingTicket}
    errors: *errors

  markBoarding:
    route: POST /api/v1/admin/driver/boarding-marks
    summary: Check in a ticket by its id, mark a no-show, or undo either
    description: The ticket must be for one of the caller's departures, now or at `seen_at`. An undo from before the ticket's last check-in
      is refused as `newer_check_in`. A no-show keeps its seat and its refund terms.
    permission: {zh: 按名单检票、登记未到和撤销, en: "Check in by name, mark no-shows and undo", roles: [driver]}
    audit: with_response
    parameters: [IdempotencyKey]
    body: BoardingMark
    responses:
      200: {description: It is recorded., schema: MarkedTicket}
    errors: *errors

  reportOwnDelay:
    route: POST /api/v1/admin/driver/departures/{id}/delay
    summary: Announce a delay of the caller's departure
    description: >-
      As `POST /api/v1/admin/departures/{id}/delay`, from three hours before the departure (`delay_report_too_early`).
      A driver who has booked a ticket on it can only clear a delay (`driver_has_ticket`).
    permission: {zh: 报告自己班次的晚点, en: Report a delay of one's own departures, roles: [driver]}
    audit: with_response
    askedAgain: same
    parameters: [DepartureId]
    body: DelayRun
    responses:
      204: {description: It is announced.}
    errors: *errors

  quoteOnBoardSale:
    route: POST /api/v1/admin/driver/departures/{id}/quotes
    summary: Quote a sale on board
    permission: {zh: 车上售票询价, en: Quote a sale on board, roles: [driver]}
    priority: hold
    audit: without_bodies
    askedAgain: same
    parameters: [DepartureId]
    body: OnBoardRide
    responses:
      200: {description: What it costs now. Nothing is held., schema: OnBoardQuote}
    errors: *errors

  sellOnBoard:
    route: POST /api/v1/admin/driver/departures/{id}/sales
    summary: Sell tickets on board
    description: Holds the seats, takes the payment in the caller's open shift, and checks the tickets in. After a failure or a lost response,
      repeat the request with the same key to complete it. From 24 hours before the time at the stop until an hour after the expected time.
    permission: {zh: 车上售票, en: Sell on board, roles: [driver]}
    audit: without_bodies
    parameters: [DepartureId, IdempotencyKey]
    body: OnBoardSale
    responses:
      201: {description: The order as it is now., schema: Order}
    errors: *errors

  voidOnBoardSale:
    route: POST /api/v1/admin/driver/departures/{id}/voids
    summary: Void the caller's sale on board
    description: Voids it by the rules of the counter, and undoes its check-ins in the same step.
    permission: {zh: 作废自己在车上售出的车票, en: Void one's own sale on board, roles: [driver]}
    audit: without_bodies
    parameters: [DepartureId, IdempotencyKey]
    body: OnBoardVoid
    responses:
      200: {description: The voided order., schema: Order}
    errors: *errors

  payOutOnBoard:
    route: POST /api/v1/admin/driver/departures/{id}/payouts
    summary: Pay out the refund of the caller's sale on board
    description: Takes what is due out of the caller's open shift. Hand over what the response names, which is nothing if a counter has paid it.
    permission: {zh: 退还自己在车上所售车票的应退款, en: Pay out refunds of one's own sales on board, roles: [driver]}
    audit: without_bodies
    parameters: [DepartureId, IdempotencyKey]
    body: OnBoardVoid
    responses:
      200: {description: What to hand over., schema: CounterResult}
    errors: *errors

  getOnBoardBarcodes:
    route: GET /api/v1/admin/driver/orders/{id}/barcodes
    summary: Get the barcodes of the caller's sale on board
    permission: {zh: 出示自己在车上所售车票的条码, en: Show the barcodes of one's own sales on board, roles: [driver]}
    priority: order_read
    audit: status_only
    pool: console
    parameters: [OrderId]
    responses:
      200: {description: One for each ticket that can be used., schema: OnBoardBarcodes}
    errors: *read_errors

  printOnBoardTickets:
    route: GET /api/v1/admin/driver/orders/{id}/tickets.pdf
    summary: Print the tickets and receipt of the caller's sale on board
    permission: {zh: 打印自己在车上售出的车票, en: Print one's own sales on board, roles: [driver]}
    priority: order_read
    audit: status_only
    pool: printers
    parameters:
      - OrderId
      - name: lang
        in: query
        required: false
        description: Language of the document; the operator's default if absent.
        schema: {type: string, enum: [zh, en, de, fr, es]}
      - name: paper
        in: query
        required: false
        description: An 80 mm roll, or A4 sheets.
        schema: {type: string, enum: [a4, roll], default: roll}
    responses:
      200:
        description: The PDF.
        content: {application/pdf: {schema: {type: string, format: binary}}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  recordPassRide:
    route: POST /api/v1/admin/driver/departures/{id}/pass-rides
    summary: Record the ride of a pass without a reservation
    description: >-
      Issues a free ticket on a free place and checks it in, if the pass's product has `without_reservation` (else `pass_not_reserved`).
      If the pass has a reservation on the departure, that is checked in instead. It needs no shift, and is accepted until the
      departure is closed. After a failure or a lost response, repeat the request with the same key.
    permission: {zh: 登记未预订座位的通票乘车, en: Admit passes without a reservation, roles: [driver]}
    audit: without_bodies
    parameters: [DepartureId, IdempotencyKey]
    body: PassRide
    responses:
      200: {description: It is recorded., schema: RecordedPassRide}
    errors: *errors

schemas:
  DriverAssignment:
    type: object
    properties:
      every_day: {type: array, maxItems: 10, items: &code {type: string, maxLength: 256}, description: Usernames of the service's regular drivers.}
      this_day: {type: array, maxItems: 10, items: *code, description: "If there are any, they drive this departure in place of the regular ones."}

  DepartureDrivers:
    type: object
    required: [every_day, this_day, candidates, refused_check_ins]
    properties:
      every_day: {type: array, items: {type: string}}
      this_day: {type: array, items: {type: string}}
      candidates: {type: array, items: {type: string}, description: Everybody with the permission `getDriverDeparture`.}
      refused_check_ins: {type: array, items: {$ref: RefusedCheckIn}}

  RefusedCheckIn:
    type: object
    description: A driver let the passenger on board, but the ticket was no longer valid when the check-in arrived.
    required: [ticket_id, order_id, reference, seen_at]
    properties:
      ticket_id: {type: string}
      order_id: {type: string}
      reference: {type: string}
      seen_at: {type: string, format: date-time}

  DriverDepartures:
    type: object
    required: [departures]
    properties:
      departures: {type: array, items: {$ref: BoardDeparture}}

  DriverStop:
    type: object
    required: [station, scheduled_at, expected_at, served, boards, alights]
    properties:
      station: {$ref: StationRef}
      scheduled_at: {type: string, format: date-time, description: "The departure; at the last stop, the arrival."}
      expected_at: {type: string, format: date-time, description: With the announced delay.}
      served: {type: boolean, description: False if it is cancelled or skipped.}
      boards: {type: boolean, description: Passengers may get on here.}
      alights: {type: boolean, description: Passengers may get off here.}

  DriverPassenger:
    type: object
    required: [ticket, name, reference, from, to, no_show]
    properties:
      ticket: {$ref: BoardingTicket}
      name: {type: string, description: "Empty if the ticket has none, or it was erased."}
      reference: {type: string, description: The reference on the ticket.}
      former_reference: {type: string, description: "Of an imported booking, in the former system."}
      from: {type: integer, description: Index into `stops`.}
      to: {type: integer, description: Index into `stops`.}
      no_show: {type: boolean}

  VoidableSale:
    type: object
    required: [order_id, reference, total]
    properties:
      order_id: {type: string}
      reference: {type: string}
      total: {$ref: Money}

  DriverDeparture:
    type: object
    required: [departure_id, service, closes_at, stops, passengers, classes, passenger_types, voidable_sales, displaced, refunds_due]
    properties:
      departure_id: {type: string}
      service: {type: string}
      title: {$ref: ServiceTitle}
      closes_at: {type: string, format: date-time, description: "When check-in ends, and a device must delete the names."}
      stops: {type: array, items: {$ref: DriverStop}}
      passengers: {type: array, items: {$ref: DriverPassenger}, description: By seat.}
      classes: {type: array, items: {$ref: ProductName}, description: The largest first.}
      passenger_types: {type: array, items: {$ref: ProductName}, description: "Those that need no identity document, and so are sold on board."}
      voidable_sales: {type: array, items: {$ref: VoidableSale}, description: "The caller's, newest first."}
      displaced: {type: array, items: {$ref: DisplacedPassenger}, description: Those whom the departure can no longer carry.}
      refunds_due: {type: array, items: {$ref: OnBoardRefund}, description: On the caller's sales to them.}
      pass_boarding: {$ref: PassBoarding}

  PassBoarding:
    type: object
    description: The passes that may board without a reservation, at most 5,000, and the room for them. Absent if there are none.
    required: [groups, free]
    properties:
      groups: {type: array, items: {$ref: PassGroup}}
      free: {type: array, items: {$ref: FreePlaces}}

  PassGroup:
    type: object
    description: Passes that are valid for the same rides. Those that are blocked, refunded or used up are left out.
    required: [class, boards, alights, passes]
    properties:
      class: {type: string}
      boards: {type: array, items: {type: integer}, description: Indices into `stops`.}
      alights: {type: array, items: {type: integer}, description: Indices into `stops`.}
      passes: {type: array, items: {$ref: ListedPass}}

  ListedPass:
    type: object
    required: [pass_id]
    properties:
      pass_id: {type: string}
      rides_left: {type: integer, description: Absent if there is no limit.}

  FreePlaces:
    type: object
    required: [class, from, counts]
    properties:
      class: {type: string}
      from: {type: integer, description: Index into `stops`.}
      counts: {type: array, items: {type: integer}, description: Seats and standing places to each later stop.}

  PassRide:
    type: object
    required: [barcode, from, to, class]
    properties:
      barcode: {type: string, maxLength: 1024, x-max-bytes: 1024}
      from: {<<: *code, description: Station code.}
      to: {<<: *code, description: Station code.}
      class: *code
      seen_at: {type: string, format: date-time, description: "When the holder boarded, if not now."}

  RecordedPassRide:
    type: object
    required: [ticket_id, coach, seat]
    properties:
      ticket_id: {type: string}
      coach: {type: string}
      seat: {type: string, description: Empty for a standing place.}

  OnBoardBarcodes:
    type: object
    required: [tickets]
    properties:
      tickets:
        type: array
        items:
          type: object
          required: [ticket_id, svg]
          properties:
            ticket_id: {type: string}
            svg: {type: string, description: The Aztec code.}

  DisplacedPassenger:
    type: object
    required: [name, reference, from, to, checked_in, moved]
    properties:
      name: {type: string, description: "Empty if the ticket has none, or it was erased."}
      reference: {type: string}
      from: {$ref: StationRef}
      to: {$ref: StationRef}
      checked_in: {type: boolean}
      moved: {type: boolean, description: To another departure. Otherwise the ticket is refunded, or kept.}
      kept: {type: boolean, const: true, description: Present if the passenger has yet to choose a new route or a refund.}
      moved_to: {$ref: OnwardRide}

  OnwardRide:
    type: object
    description: Where a passenger who was moved goes on.
    required: [service, from, departs_at]
    properties:
      service: {type: string}
      from: {$ref: StationRef}
      departs_at: {type: string, format: date-time, description: As expected.}

  OnBoardRefund:
    type: object
    required: [order_id, reference, amount, tender]
    properties:
      order_id: {type: string}
      reference: {type: string}
      amount: {$ref: Money}
      tender: {$ref: Tender}

  OnBoardScan:
    type: object
    required: [barcode]
    properties:
      barcode: {type: string, maxLength: 1024, x-max-bytes: 1024}
      ticket_id: {type: string, maxLength: 64, x-max-bytes: 64, description: "With a boarding pass, who boards."}

  BoardingMark:
    type: object
    required: [ticket_id, action]
    properties:
      ticket_id: {type: string, maxLength: 64}
      action: {type: string, enum: [check_in, undo_check_in, no_show, undo_no_show]}
      seen_at: {type: string, format: date-time, description: "When the driver did it, if not now."}

  MarkedTicket:
    type: object
    required: [order_id]
    properties:
      order_id: {type: string, description: The ticket's order.}

  OnBoardRide:
    type: object
    required: [from, to, class, passengers]
    properties:
      from: {<<: *code, description: Station code.}
      to: {<<: *code, description: Station code.}
      class: *code
      product: {<<: *code, description: "A fare that is sold at the counter. Left out: the default fare."}
      promo_code: {type: string, maxLength: 256, x-empty: allowed}
      passengers:
        type: array
        minItems: 1
        maxItems: 64
        items:
          type: object
          required: [type]
          properties:
            type: *code
            on_lap: {type: boolean, description: As in an order.}
            extras: {type: array, maxItems: 20, items: *code, description: A code for each unit.}
            pass: {type: string, maxLength: 1024, description: "The barcode or reference of a pass that pays the fare. The ticket gets its holder's type."}

  OnBoardQuote:
    type: object
    required: [total, passes]
    properties:
      total: {$ref: Money}
      passes: {type: array, items: {$ref: ShownPass}, description: In the order of their passengers.}

  ShownPass:
    type: object
    required: [holder]
    properties:
      holder: {type: string, description: The name for the driver to check.}
      rides_left: {type: integer, description: Before this one. Absent if there is no limit.}

  OnBoardSale:
    type: object
    required: [ride, total, tender]
    properties:
      ride: {$ref: OnBoardRide}
      total: {type: integer, format: int64, minimum: 0, maximum: 1000000000000, description: "In minor units. Another price is refused as `quote_outdated`."}
      tender: {<<: *code, description: "`cash`, `card`, or another of the counter's tenders."}

  OnBoardVoid:
    type: object
    required: [order_id]
    properties:
      order_id: {type: string, maxLength: 64}
