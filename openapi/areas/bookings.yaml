defaults:
  tag: order
  pool: readers

operations:
  listBookings:
    route: GET /api/v1/bookings
    summary: List my upcoming or past bookings
    description: A booking is upcoming while one of its orders is, as in `/trips`. Upcoming bookings come unpaid first, then by their next
      departure. Past ones come latest purchase first. The journeys of a list have no `remedies`.
    permission: {zh: 查看自己的预订列表, en: List own bookings, roles: [customer]}
    priority: order_read
    queryName: TripsQuery
    parameters:
      - {name: when, in: query, required: false, description: Which list., schema: {type: string, enum: [upcoming, past], default: upcoming}}
      - name: cursor
        in: query
        required: false
        description: The `next_cursor` of the previous page of the same list.
        schema: {type: string}
      - name: limit
        in: query
        required: false
        description: The most bookings on a page. A page may be shorter although another follows.
        schema: {type: integer, minimum: 1, maximum: 100, default: 20}
    responses:
      200: {description: One page., schema: Bookings}
    errors: [Unauthenticated, Unprocessable, Unavailable]

  getBooking:
    route: GET /api/v1/bookings/{reference}
    summary: Get one of my bookings
    access: guest
    permission: {zh: 查看自己的预订, en: View own booking, roles: [customer]}
    priority: order_read
    parameters: [BookingReference]
    responses:
      200: {description: The booking., schema: Booking}
    errors: [Unauthenticated, NotFound, Conflict, Unavailable]

  listAlternatives:
    route: GET /api/v1/bookings/{reference}/journeys/{journey_id}/alternatives
    summary: Find other routes for a journey
    description: Routes for the legs that are not travelled yet, by expected times and with seats for the whole party. Each has just been quoted,
      but no seats are held. The class stays the same where it has seats, and is otherwise the train's cheapest. The routes closest to the
      booked journey come first. Each minute between a route's arrival and the booked one counts once, each minute that it leaves earlier
      than booked counts twice, and each change of trains counts as an hour. At most 12 are listed, or 64 with `date`.
    access: guest
    permission: {zh: 查询可改签的路线, en: Find other routes for a journey, roles: [customer]}
    priority: order_read
    rateLimit: browse
    scoresRisk: false
    queryName: AlternativesQuery
    parameters: &alternatives
      - BookingReference
      - {name: journey_id, in: path, required: true, description: A `journey_id` or any other ticket of that journey., schema: {type: string}}
      - Admission
      - name: date
        in: query
        required: false
        description: "The local date of departure. Default: the journey's own day and the next."
        schema: {type: string, format: date, x-empty: absent}
      - name: to
        in: query
        required: false
        description: "Another destination: a station's code or name, or a city."
        schema: {type: string, x-max-bytes: 256, x-empty: absent}
    responses:
      200: &routes {description: "The routes, best first.", schema: JourneyAlternatives}
    errors: [Unauthenticated, NotFound, Conflict, Unprocessable, TooManyAttempts, Unavailable]

  quoteBookingRefund:
    route: POST /api/v1/bookings/{reference}/refund-quotes
    summary: Get a refund quote for tickets of a booking
    access: guest
    permission: {zh: 查询预订的退票费, en: Get a refund quote for a booking, roles: [customer]}
    priority: order_read
    askedAgain: same
    parameters: [BookingReference]
    body: BookingRefund
    responses:
      200: &quote {description: What it costs now., schema: Quote}
    errors: &errors [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  refundBooking:
    route: POST /api/v1/bookings/{reference}/refunds
    summary: Refund tickets of a booking
    description: The tickets may be of several orders. All are refunded, or none. Fees and quotes work as for one order.
    access: guest
    permission: {zh: 为预订退票, en: Refund tickets of a booking, roles: [customer]}
    priority: money
    parameters: [BookingReference, IdempotencyKey]
    body: BookingRefund
    responses:
      200:
        description: The order of the first ticket.
        headers: &decided
          Idempotency-Replayed:
            description: true when this is a replay of the first response
            schema: {type: string, enum: ["true"]}
          X-Data-Seq:
            description: The journal position that this response reflects; a later one on a replay.
            schema: {type: string, pattern: "^[0-9]+$"}
        schema: Order
    errors: *errors

  quoteBookingChange:
    route: POST /api/v1/bookings/{reference}/change-quotes
    summary: Get a change quote for a journey
    access: guest
    permission: {zh: 查询行程的改签费, en: Get a change quote for a journey, roles: [customer]}
    priority: order_read
    askedAgain: same
    parameters: [BookingReference]
    body: BookingChange
    responses:
      200: *quote
    errors: *errors

  changeBooking:
    route: POST /api/v1/bookings/{reference}/changes
    summary: Change a journey, or a part of it
    description: All passengers get all new legs, or nothing changes. Fees and quotes work as for one order. Refused with `connection_broken` or
      `return_before_outward` if the rest of the booking could no longer be travelled.
    access: guest
    permission: {zh: 改签行程, en: Change a journey, roles: [customer]}
    priority: money
    parameters: [BookingReference, IdempotencyKey, Admission]
    body: BookingChange
    responses:
      201:
        description: "The new order: TICKETED, or RESERVED when something is to be paid. The old tickets stay valid until then."
        headers: *decided
        schema: Order
    errors: *errors

  getAnyBooking:
    route: GET /api/v1/admin/bookings/{reference}
    tag: staff
    summary: Get any booking
    description: Passenger names are masked. The access is audited.
    permission: {zh: 查看任何预订, en: View any booking, roles: [clerk, support, finance, auditor]}
    priority: money
    audit: status_only
    pool: console
    parameters: [BookingReference]
    responses:
      200: {description: The booking., schema: Booking}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unavailable]

  listAnyAlternatives:
    route: GET /api/v1/admin/bookings/{reference}/journeys/{journey_id}/alternatives
    tag: staff
    summary: Find other routes for a journey of any booking
    description: &staffQuote "A quote is valid only for the caller. Refused for the caller's own booking: `own_order`."
    permission: {zh: 查询任何行程可改签的路线, en: Find other routes for any journey, roles: [clerk, support]}
    priority: order_read
    audit: status_only
    pool: counter
    queryName: AlternativesQuery
    parameters: *alternatives
    responses:
      200: *routes
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  quoteAnyBookingRefund:
    route: POST /api/v1/admin/bookings/{reference}/refund-quotes
    tag: staff
    summary: Quote a refund of any booking
    description: *staffQuote
    permission: {zh: 查询任何预订的退票费, en: Quote a refund of any booking, roles: [clerk, support]}
    priority: order_read
    audit: status_only
    pool: counter
    askedAgain: same
    parameters: [BookingReference]
    body: BookingRefund
    responses:
      200: *quote
    errors: *errors

  refundAnyBooking:
    route: POST /api/v1/admin/bookings/{reference}/refunds
    tag: staff
    summary: Refund tickets of any booking, with the fee of their rules
    description: &staffCash "Cash is paid out as for one order at the counter. Refused for the caller's own booking: `own_order`."
    permission: {zh: 为任何预订办理退票, en: Refund any booking, roles: [clerk, support]}
    priority: money
    audit: status_only
    pool: counter
    queryName: PayOutQuery
    parameters:
      - BookingReference
      - IdempotencyKey
      - TenderScope
      - &payOut
        name: pay_out
        in: query
        required: false
        description: "`false` leaves cash that is due back for a later `payouts`. So does a caller without the permission `payOutCash`."
        schema: {type: boolean, default: true}
    body: BookingRefund
    responses:
      200: {description: "The order of the first ticket, and the cash to hand over.", headers: *decided, schema: CounterResult}
    errors: *errors

  quoteAnyBookingChange:
    route: POST /api/v1/admin/bookings/{reference}/change-quotes
    tag: staff
    summary: Quote a change of any journey
    description: *staffQuote
    permission: {zh: 查询任何行程的改签费, en: Quote a change of any journey, roles: [clerk, support]}
    priority: order_read
    audit: status_only
    pool: counter
    askedAgain: same
    parameters: [BookingReference]
    body: BookingChange
    responses:
      200: *quote
    errors: *errors

  changeAnyBooking:
    route: POST /api/v1/admin/bookings/{reference}/changes
    tag: staff
    summary: Change a journey of any booking
    description: *staffCash
    permission: {zh: 为任何行程办理改签, en: Change any journey, roles: [clerk, support]}
    priority: money
    audit: status_only
    pool: counter
    queryName: PayOutQuery
    parameters: [BookingReference, IdempotencyKey, Admission, TenderScope, *payOut]
    body: BookingChange
    responses:
      201: {description: "The new order, and the cash to hand over.", headers: *decided, schema: CounterResult}
    errors: *errors

schemas:
  Booking:
    type: object
    description: An order with all its changes and moves.
    required: [booking_id, reference, orders, journeys, money]
    properties:
      booking_id: {type: string, description: The id of its first order., pattern: "^[0-9a-f]{32}$"}
      reference: {$ref: OrderReference}
      former_reference: {type: string, description: "Of an imported booking, in the former system."}
      orders: {type: array, items: {$ref: Order}, minItems: 1, description: "Oldest first, including changes that were never paid."}
      journeys:
        type: array
        items: {$ref: BookingJourney}
        description: By departure. Tickets that the buyer refunded or changed are left out, and so is a change that awaits payment.
      money: {$ref: BookingMoney}
      actions:
        type: array
        items: {$ref: TicketActions}
        description: For each paid ticket that has not been refunded or changed. Not in a list of bookings.
      boarding_pass: {type: boolean, const: true, description: "Present if one barcode boards all its tickets; see `boarding-pass.svg`."}
      name_deadlines: {type: array, items: {$ref: NameDeadline}, description: "The passengers whose names the buyer can still change, if any. Not in a list of bookings."}
      guest_email: {type: string, description: "Where its emails go now. Only for a guest who reads their own booking."}
      guest_email_bounced: {type: boolean, description: Present if the mail server refuses that address.}
      guest_phone: {type: string, description: "In place of `guest_email`, where its text messages go."}

  TicketActions:
    type: object
    description: What can be done now with one ticket alone. Several together can cost less, so get a quote before you act.
    required: [ticket_id, refund, change, seat, extras]
    properties:
      ticket_id: {type: string}
      refund: {$ref: TicketAction}
      change: {$ref: TicketAction, description: "Its `fee` is that for a ticket of the same price. The new fare and lost discounts are not in it."}
      seat: {$ref: TicketAction, description: "Another seat on the same ride: a change to the ticket's own leg that names `seats`."}
      extras: {$ref: TicketAction, description: Adding or removing extras. It has no `fee`.}
      seat_away_from: {$ref: ProductName, description: "An extra of the ticket that has seats of its own, if the ticket's seat is not one of them."}
      terms: {$ref: TicketTerms, description: "Its terms from now on, by the expected time. Absent while a disruption makes it free."}

  TicketAction:
    type: object
    required: [allowed]
    properties:
      allowed: {type: boolean}
      fee: {$ref: Money}
      to_return: {$ref: Money, description: Of a refund.}
      already_returned: {$ref: Money, description: "The part of `to_return`, if any, that the buyer has from a chargeback or a refund at the provider."}
      lost_discount: {$ref: Money, description: "Of a refund: the part of `fee`, if any, that pays back a discount on the tickets that stay."}
      until: {type: string, format: date-time, description: "Until when it is allowed at this fee, by the times expected now."}
      refusal:
        type: object
        description: Why it is not allowed. As in `Problem`.
        required: [code, detail, detail_zh]
        properties:
          code: {type: string}
          detail: {type: string}
          detail_zh: {type: string}

  Bookings:
    type: object
    required: [bookings, next_cursor]
    properties:
      bookings: {type: array, items: {$ref: Booking}}
      next_cursor: {type: [string, "null"], description: Pass as `cursor` for the next page; null at the end.}

  BookingJourney:
    type: object
    description: Connecting trains to one destination, for the passengers who share all of them.
    required: [journey_id, from, to, status, passengers, legs]
    properties:
      journey_id: {type: string, description: The id of its first ticket.}
      from: {$ref: StationRef}
      to: {$ref: StationRef}
      status:
        type: string
        enum: [confirmed, disrupted, broken, cancelled]
        description: "`disrupted`: it can be travelled, but also left free of charge. `broken`: a leg is not `valid`. `cancelled`: all legs are
          `lost`. Whether it is paid is the status of its order."
      passengers: {type: array, items: {$ref: JourneyPassenger}}
      legs: {type: array, items: {$ref: BookingLeg}, minItems: 1}
      remedies: {$ref: JourneyRemedies}
      progress:
        type: string
        enum: [not_begun, aboard, set_down, arrived]
        description: "By expected times and check-ins. `set_down`: at a stop on the way."
      current_leg: {type: integer, minimum: 1, description: "The `leg` that is being travelled, or else the next; the last after the arrival."}

  JourneyPassenger:
    x-rendered: true
    x-extends: Passenger
    type: object
    required: [on_lap, ticket_ids]
    properties:
      on_lap: {type: boolean}
      ticket_ids: {type: array, items: {type: string}, description: "Their tickets for this journey, in order of travel."}

  BookingLeg:
    x-rendered: true
    x-extends: OrderLeg
    type: object
    description: One train of a journey or of an alternative route. `leg` counts within that.
    required: [class, class_name, class_name_en, state, ticket_ids]
    properties:
      class: {type: string, description: Class code.}
      class_name: {type: string, description: Name in Chinese.}
      class_name_en: {type: string, description: Name in English.}
      state:
        type: string
        enum: [valid, not_running, lost, missed, unreachable]
        description: "`not_running`: the train or a stop is cancelled, and the tickets are still live. `lost`: the operator has refunded them.
          `missed`: the train before is expected too late. `unreachable`: an earlier leg is in one of these states."
      ticket_ids: {type: array, items: {type: string}, description: "In an alternative: the tickets that are kept, so empty for a new leg."}

  JourneyRemedies:
    type: object
    description: Present while the passengers may take another route, or give up the journey, free of charge.
    required: [first_open_leg]
    properties:
      first_open_leg: {type: integer, minimum: 1, description: The first `leg` that is not travelled yet.}
      refund: {$ref: RefundOffer, description: Absent if no ticket is left to refund.}
      refund_with_return: {$ref: RefundOffer, description: "Also their later journeys, and the outward one if this is its cancelled return."}
      if_unused: {type: boolean, description: "Present if the legs have left, so that all this is for those who did not travel."}

  RefundOffer:
    type: object
    description: A refund without a fee, if exactly these tickets are refunded together.
    required: [ticket_ids, amount, until]
    properties:
      ticket_ids: {type: array, items: {type: string}, minItems: 1}
      amount: {$ref: Money}
      until: {type: string, format: date-time, description: By the times that are expected now.}

  BookingMoney:
    type: object
    description: "`paid` less `refunded` and `fees` is the price of the paid tickets that are left, or a waitlist deposit."
    required: [paid, refunded, fees, discount, history]
    properties:
      paid: {$ref: Money}
      refunded: {$ref: Money}
      fees: {$ref: Money}
      discount: {$ref: Money, description: What a promo code took off the first order. Prices are after the discount.}
      history: {type: array, items: {$ref: StatementLine}, description: Oldest first.}
      refunded_to:
        type: array
        items: {$ref: RefundShare}
        description: Where the refunds went, apart from those as credit. Absent without any, and for some bookings of earlier releases.
      due_at_counter: {$ref: Money, description: "The part of `refunded_to` that staff or the `reseller` have yet to pay out. Absent with it."}
      refund_delayed: {$ref: Money, description: "What is still owed because a payment provider refused or failed to refund it. `refunded` counts it already, unless its payment came too late to buy anything. Absent without any."}
      refund_held: {$ref: Money, description: "Likewise, what waits until a dispute or an earlier refund of its payment has ended."}
      reversed: {$ref: Money, description: "What disputes, open ones too, and refunds at the provider have taken of its payments. Absent once refunds have deducted all of it."}
      on_account:
        type: array
        description: "The orders that were charged to a billing account, if any. `paid` counts them, though the account pays later. Their refunds go to the tender `billing.account`."
        items:
          type: object
          x-name: BilledOrder
          required: [order_id, account, name]
          properties:
            order_id: {type: string}
            account: {type: string, description: The customer number.}
            name: {type: string}
      reseller:
        type: object
        x-name: BookingSeller
        description: The reseller that sold the booking, if any. Refunds to `agency.funds` are collected there.
        required: [name, order_ids]
        properties:
          name: {type: string}
          order_ids: {type: array, items: {type: string}, description: The orders that were paid there.}
      no_credit: {type: boolean, description: "True if `as_credit` is refused: a voucher or one of the operator's own tenders paid, a payment is disputed or reversed, or staff have corrected the email address."}

  RefundShare:
    type: object
    description: The part of a refund that goes back to one source.
    required: [method, amount]
    properties:
      method: {type: string, description: As in `StatementLine`.}
      amount: {$ref: Money}
      tender: {$ref: Tender, description: Of the method `counter`.}
      voucher: {type: string, description: "Of the method `voucher`: the first four characters of its code."}
      unusable: {type: boolean, description: "True if that voucher is blocked, because its payment was reversed."}

  BookingRefund:
    type: object
    required: [ticket_ids]
    properties:
      ticket_ids: &tickets {type: array, items: {type: string, x-empty: allowed}, minItems: 1, maxItems: 256, description: Of any orders of the booking.}
      quote: &token
        type: string
        x-max-bytes: 256
        maxLength: 256
        description: "The quote for the same body: it is done at that cost, or refused."
      as_credit: {type: boolean, description: "The money goes to a voucher, not back to where it came from."}
    additionalProperties: false

  BookingChange:
    type: object
    required: [ticket_ids, legs]
    properties:
      ticket_ids:
        <<: *tickets
        description: For each passenger, consecutive legs of one journey. They may be `lost` ones.
      legs: {type: array, items: {$ref: BookingChangeLeg}, minItems: 1, maxItems: 8, description: In order of travel.}
      quote: *token
      without_extras:
        type: array
        items: {type: string, x-max-bytes: 64}
        maxItems: 20
        description: "Codes of extras that do not come along, for example after `extra_sold_out`. They are refunded by their ticket's terms."
    additionalProperties: false

  BookingChangeLeg:
    type: object
    required: [departure_id, from, to, class]
    properties:
      departure_id: {type: string, x-max-bytes: 64, description: From a search., examples: [1042-20261122]}
      from: {type: string, x-max-bytes: 256, description: Station code or name.}
      to: {type: string, x-max-bytes: 256, description: Station code or name.}
      class: {type: string, x-max-bytes: 64, description: Class code.}
      seats:
        type: array
        maxItems: 64
        items: {$ref: SeatChoice}
        description: "One for each passenger who needs a seat, in the order of `ticket_ids`. Default: any seats, together if possible."
      product: {type: string, x-max-bytes: 64, description: "The new fare. Left out: each ticket's own if it is to be had, or else the default one."}
    additionalProperties: false

  JourneyAlternatives:
    type: object
    required: [alternatives]
    properties:
      alternatives: {type: array, items: {$ref: JourneyAlternative}}
      refusal:
        type: object
        description: Why the list is empty, if there are routes but the journey cannot be changed to any of them. As in `Problem`.
        required: [code, detail, detail_zh]
        properties:
          code: {type: string}
          detail: {type: string}
          detail_zh: {type: string}

  JourneyAlternative:
    type: object
    required: [legs, fee, to_pay, to_return, valid_until, change]
    properties:
      legs: {type: array, items: {$ref: BookingLeg}, minItems: 1, description: "The route from the first open leg on, with the trains that are kept."}
      fee: {$ref: Money}
      to_pay: {$ref: Money}
      to_return: {$ref: Money}
      discount: {$ref: Money, description: The promo discount that the new tickets keep.}
      valid_until: {type: string, format: date-time, description: Of the quote.}
      change: {$ref: BookingChange, description: "The body to send to `changes`, with its quote."}
