defaults:
  tag: staff
  priority: money
  pool: none

operations:
  getBoarding:
    route: GET /api/v1/admin/departures/{id}/boarding
    summary: Get the boarding list of a departure
    description: "For a gate that may go offline: with this list and the public key it can validate tickets itself, and report the check-ins later."
    permission: {zh: 下载乘车名单, en: Download a boarding list, roles: [dispatcher, gate, auditor]}
    queuePriority: order_read
    parameters: [DepartureId]
    responses:
      200: {description: By coach and seat., schema: Boarding}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  checkIn:
    route: POST /api/v1/checkins
    summary: Check in a ticket
    description: "Once: the second time it is refused as `already_checked_in`. From 24 hours before getting on until six hours after the run's
      last arrival. Such a ticket is not refunded or changed any more. A pass's barcode checks in its holder's reservation: the one on
      `departure_id`, or else the one that leaves nearest to the time. Without one it is refused as `pass_not_reserved`. A boarding pass
      checks in the ticket of its booking that `ticket_id` names, and is refused as `choose_passengers` without it."
    permission: {zh: 检票, en: Check tickets in, roles: [gate]}
    queuePriority: order_read
    parameters: [IdempotencyKey]
    body: CheckIn
    responses:
      200: {description: They may board., schema: BoardingTicket}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  findParty:
    route: POST /api/v1/party-scans
    summary: List the tickets that a boarding pass stands for
    description: "Its booking's valid tickets on `departure_id`, or else on the departure that leaves nearest to now. It checks nobody in.
      Refusals: `ticket_invalid`, `already_refunded`, `other_departure`, and `departure_cancelled` for the nearest."
    permission: {zh: 查看乘车凭证的乘客, en: Look up a boarding pass, roles: [gate]}
    pool: readers
    askedAgain: same
    body: PartyScan
    responses:
      200: {description: In the order of the booking., schema: Boarding}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

schemas:
  PartyScan:
    type: object
    required: [barcode]
    properties:
      barcode: {type: string, minLength: 1, maxLength: 1024, x-max-bytes: 1024}
      departure_id: {type: string, maxLength: 64, x-max-bytes: 64, description: As in a check-in.}

  CheckIn:
    type: object
    required: [barcode]
    properties:
      barcode:
        type: string
        description: "What the code says: `CP1...`; of a `U2` code its bytes in base64url."
        minLength: 1
        maxLength: 1024
        x-max-bytes: 1024
      departure_id:
        type: string
        description: "The run that the gate serves, if it is one only: tickets for others are refused as `other_departure`."
        maxLength: 64
        x-max-bytes: 64
      seen_at: {type: string, format: date-time, description: "When the gate saw the ticket, if it could not tell at once."}
      ticket_id: {type: string, maxLength: 64, x-max-bytes: 64, description: "With a boarding pass, who boards. With a pass, the reservation that the gate admitted offline."}

  BoardingTicket:
    type: object
    required: [ticket_id, passenger_type, departure_id, service, class, name, name_en, place, coach, seat, checked_in]
    properties:
      ticket_id: {type: string, description: "`<order>-<n>`, n from 1."}
      booking_id: {type: string, description: The boarding pass of this booking stands for it too.}
      moved_from:
        type: array
        items: {type: string}
        description: "In a list: the tickets that the operator has exchanged for this one. Their barcodes stand for it."
      passenger_type:
        $ref: PassengerType
        description: Its code. Reduced tickets are looked at with a document.
      departure_id: {type: string, description: Which run.}
      service: {type: string, description: Train number as shown.}
      mode: {$ref: TransportMode}
      from: {$ref: StationRef}
      to: {$ref: StationRef}
      departs_at:
        type: string
        format: date-time
        description: When the passenger gets on, by the present schedule. Absent like `from` and `to` if the route is unknown.
      arrives_at: {type: string, format: date-time, description: "When the passenger gets off, likewise."}
      class: {type: string, description: Class code.}
      name: {type: string, description: Class in Chinese.}
      name_en: {type: string, description: Class in English.}
      place:
        type: string
        enum: [seat, standing, lap, none]
        description: "What it gives a right to. Coach and seat are empty unless it is a seat (or berth). `none`: other coaches are run, without a
          place for it; it is about to be moved or refunded."
      coach: {type: string, description: Coach number.}
      seat: {type: string, description: Seat label.}
      test:
        type: boolean
        const: true
        description: "Present on a test ticket: one that was paid through the sandbox, or changed from such a ticket."
      checked_in: {type: boolean, description: The ticket has been checked in.}
      passenger_type_name: {$ref: ProductName, description: "If the operator has defined the type."}
      proof: {type: string, description: "What that type must carry, in Chinese. Absent like `proof_en` if the operator names nothing."}
      proof_en: {type: string, description: In English.}
      product: {$ref: ProductName, description: Absent for the standard fare.}
      extras: {type: array, items: {$ref: ProductName}, description: "One for each unit, if there are any."}
      pass_id: {type: string, description: The pass that reserved it. Its barcode opens the gate as the ticket's does.}
      pass_name: {$ref: ProductName, description: With `pass_id`.}

  Boarding:
    type: object
    required: [departure_id, tickets]
    properties:
      departure_id: {type: string, description: The departure.}
      tickets: {type: array, description: By coach and seat., items: {$ref: BoardingTicket}}
