defaults:
  pool: none

operations:
  beginGuestCheckout:
    route: POST /api/v1/guest-sessions
    tag: account
    summary: Start a guest checkout
    description: Creates a guest for an email address or a phone number, where `guest_checkout` is on. Send the token as a bearer token to quote and place orders,
      and for the operations below `/orders/{id}` and `/bookings/{reference}`. Other operations answer `account_required`. Counts as a sign-up for rate limits, and
      sends no email.
    access: public
    priority: hold
    rateLimit: sign_up
    askedAgain: another
    body: NewGuest
    responses:
      201: {description: "The guest's token. Keep it for retries: idempotency keys belong to one guest.", schema: GuestSession}
    errors: [BadRequest, Forbidden, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  listGuestOrders:
    route: POST /api/v1/guest-orders
    tag: account
    summary: List the orders that a guest token opens
    description: "For the token of an emailed link: all orders of its booking. That token is also a bearer token for the
      operations below `/orders/{id}` and `/bookings/{reference}`. Errors: `guest_link_invalid`, `guest_link_expired`."
    access: public
    priority: order_read
    rateLimit: browse
    scoresRisk: false
    askedAgain: same
    body: GuestToken
    responses:
      200: {description: "The orders, newest first.", schema: GuestOrders}
    errors: [BadRequest, Forbidden, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  resendGuestLink:
    route: POST /api/v1/guest-links
    tag: account
    summary: Email a guest's booking link again
    description: Sends the link if the reference and the address belong to a paid booking of a guest or a counter buyer, and its link has not
      expired. A guest gets at most three such emails, then one every four hours.
    access: public
    priority: hold
    rateLimit: sign_in
    scoresRisk: false
    askedAgain: another
    body: LostGuestLink
    responses:
      204: {description: Accepted. The response is the same whether or not there is such an order.}
    errors: [BadRequest, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  openGuestBookingByPhone:
    route: POST /api/v1/guest-phone-links
    tag: account
    summary: Get a guest's booking link with a texted code
    description: For a paid booking of a guest or a counter buyer who gave a phone number and no email address.
    access: public
    priority: hold
    rateLimit: sign_in
    scoresRisk: false
    pool: printers
    askedAgain: another
    body: GuestPhoneProof
    responses:
      201: {description: The token of the booking's link., schema: GuestToken}
    errors: [BadRequest, NotFound, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  correctGuestEmail:
    route: PUT /api/v1/guest-email
    tag: account
    summary: Correct a guest's email address or phone number
    description: Needs the token of the checkout; a link or an account gets `checkout_token_required`. Confirmations are sent again to the new
      address, and links that went to the old one stop working. A guest may do this three times, then once every four hours.
    access: guest
    permission: {zh: 更正免注册购票的邮箱, en: Correct a guest's email address, roles: [customer]}
    priority: order_read
    rateLimit: sign_in
    scoresRisk: false
    pool: printers
    body: GuestEmail
    responses:
      204: {description: The address is stored.}
    errors: [BadRequest, Unauthenticated, Forbidden, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  createOrder:
    route: POST /api/v1/orders
    tag: order
    summary: Create an order and hold its seats
    access: guest
    permission: {zh: 订票, en: Book tickets, roles: [customer]}
    priority: hold
    rateLimit: hold
    parameters: [IdempotencyKey, Admission]
    body: NewOrder
    responses:
      201:
        description: Seats are held until `hold_expires_at`.
        headers:
          Idempotency-Replayed:
            description: true when this is a replay of the first response
            schema: {type: string, enum: ["true"]}
          X-Data-Seq:
            description: The journal position that this response reflects; a later one on a replay.
            schema: {type: string, pattern: "^[0-9]+$"}
        schema: Order
    errors:
      [
        BadRequest,
        Unauthenticated,
        ChallengeRequired,
        NotFound,
        Conflict,
        BodyTooLarge,
        UnsupportedMediaType,
        Unprocessable,
        TooManyAttempts,
        Unavailable
      ]

  listOrders:
    route: GET /api/v1/orders
    tag: order
    summary: List my orders, newest first
    permission: {zh: 查看自己的订单列表, en: List own orders, roles: [customer]}
    priority: order_read
    pool: readers
    parameters:
      - {name: cursor, in: query, required: false, description: From the page before., schema: {type: string, x-max-bytes: 256}}
      - name: limit
        in: query
        required: false
        description: Orders on a page.
        schema: {type: integer, minimum: 1, maximum: 100, default: 20}
    responses:
      200: {description: One page., schema: Orders}
    errors: [Unauthenticated, Unprocessable, Unavailable]

  listTrips:
    route: GET /api/v1/trips
    tag: order
    summary: My upcoming or past trips
    description: Every order is in one of the two lists. It is upcoming while it is unpaid, on the waitlist, or has a ticket whose train arrived
      less than two hours ago, including a ticket that was refunded because its train is cancelled. Upcoming orders come unpaid first, then
      by their next departure, up to 2,000 of them. Past orders come latest booking first.
    permission: {zh: 查看自己的行程, en: List own trips, roles: [customer]}
    priority: order_read
    pool: readers
    queryName: TripsQuery
    parameters:
      - name: when
        in: query
        required: false
        description: Which list.
        schema: {type: string, enum: [upcoming, past], default: upcoming}
      - name: cursor
        in: query
        required: false
        description: The `next_cursor` of the previous page of the same list.
        schema: {type: string}
      - name: limit
        in: query
        required: false
        description: The most orders on a page. A page may be shorter although another follows.
        schema: {type: integer, minimum: 1, maximum: 100, default: 20}
    responses:
      200: {description: One page., schema: Orders}
    errors: [Unauthenticated, Unprocessable, Unavailable]

  watchTrips:
    route: GET /api/v1/trips/events
    tag: order
    summary: Live changes of my orders and watch jobs
    description: "Server-sent events `changed`, without content: read again what you show. One comes at once, and others, at most ten a second,
      when an upcoming or recent order, its train or a watch job has changed. The stream ends after 15 minutes; reconnect. An account may
      have 8 streams and the server 512; beyond that the response is `too_many_streams`."
    permission: {zh: 接收行程的实时变更, en: Receive live changes of own trips, roles: [customer]}
    priority: browse
    responses:
      200: {description: A stream., content: {text/event-stream: {schema: {type: string}}}}
    errors: [Unauthenticated, Unavailable]

  joinWaitlist:
    route: POST /api/v1/waitlist
    tag: order
    summary: Join the waitlist; the deposit is paid like an order
    permission: {zh: 候补, en: Join the waitlist, roles: [customer]}
    priority: hold
    rateLimit: hold
    parameters: [IdempotencyKey, Admission]
    body: NewWaiting
    responses:
      201:
        description: "An order that is INIT: it joins the queue once its deposit is paid, until `hold_expires_at`."
        headers:
          Idempotency-Replayed:
            description: true when this is a replay of the first response
            schema: {type: string, enum: ["true"]}
          X-Data-Seq:
            description: The journal position that this response reflects; a later one on a replay.
            schema: {type: string, pattern: "^[0-9]+$"}
        schema: Order
    errors:
      [
        BadRequest,
        Unauthenticated,
        ChallengeRequired,
        NotFound,
        Conflict,
        BodyTooLarge,
        UnsupportedMediaType,
        Unprocessable,
        TooManyAttempts,
        Unavailable
      ]

schemas:
  SeatChoice:
    type: object
    required: [coach, seat]
    properties:
      coach: {type: string, x-max-bytes: 64, description: Coach number as printed., examples: ["05"], maxLength: 16}
      seat: {type: string, x-max-bytes: 64, description: Seat label as printed., examples: [12F], maxLength: 16}
    additionalProperties: false

  NewLeg:
    type: object
    required: [departure_id, from, to, class]
    properties:
      departure_id: {type: string, description: From a search., examples: [1042-20261122]}
      from: {type: string, description: "Station code (a name is understood, too)."}
      to: {type: string, description: "Station code (a name is understood, too)."}
      class: {type: string, description: "Class code, e.g. second."}
      seats:
        type: array
        items: {$ref: SeatChoice}
        description: "Named seats, one for each passenger with a place of their own, in order; left out: any seats, together when possible."
      wish:
        type: string
        maxLength: 256
        description: "Seat preference, met where possible: letters in relative rows (`1A 1B 2F`), or `window`, `aisle`, `middle`, `lower`, `upper`
          with numbers (`window=2`), `together`. With `strictly`, the order fails with `wish_not_met` instead of taking other seats. Cannot
          be combined with `seats`."
        examples: [1A 1B, window, lower=2 upper=1]
      standing:
        type: string
        enum: [never, if_no_seat, only]
        default: never
        description: Whether a standing ticket is acceptable; it costs the same as a seat. Cannot be combined with `seats`.
      relay:
        type: integer
        minimum: 1
        maximum: 8
        default: 1
        description: If no seats are free for the whole journey, it may be split into up to this many parts, with a different seat in each. All
          passengers change seats at the same stops; the parts share a `leg` and are refunded together. Cannot be combined with `seats`.
      product: {type: string, x-max-bytes: 64, description: "The code of one of the class's `products`. Left out: the default fare."}
    additionalProperties: false

  NewPassenger:
    type: object
    required: [name]
    properties:
      name:
        type: string
        description: As on the document. Zero-width spaces are removed; a name with nothing visible is refused.
        minLength: 1
        maxLength: 64
      document_type: {$ref: DocumentType}
      document_number:
        type: string
        description: "As on the document. Spaces, dashes, full-width forms and case do not matter. Required with `document_type`, unless the
          settings' `documents_required` is false: then it may be left out or empty, unless the passenger's type has `needs_document`."
        maxLength: 64
      type: {allOf: [{$ref: PassengerType}], default: adult}
      on_lap:
        type: boolean
        default: false
        description: "A child under 6 without a place of its own: free, one for each adult of the order. Further ones get seats and pay the child's
          fare."
      extras: {type: array, items: {$ref: NewExtra}, maxItems: 20}
      pass_id: {type: string, description: "The order of a pass that this passenger holds. It pays for every leg or part of a leg that it is valid for, and must be valid for one."}
    additionalProperties: false

  NewOrder:
    type: object
    required: [legs, passengers]
    properties:
      legs: {type: array, items: {$ref: NewLeg}, minItems: 1, description: In order of travel.}
      passengers: {type: array, items: {$ref: NewPassenger}, minItems: 1}
      accompanies:
        type: string
        description: "For children without an adult in this order: the caller's order of an adult who travels in the same class of the same
          departures, at least as far."
      quote:
        type: string
        maxLength: 256
        description: "What `order-quotes` answered to the same body: the order costs exactly that, or is refused."
      promo_code:
        type: string
        maxLength: 256
        description: "As typed: case, spaces and full-width characters do not matter, and a blank one is no code. Refusals about it have the `field`
          `promo_code`."
    additionalProperties: false

  NewWish:
    type: object
    required: [departure_id, from, to, class]
    properties:
      departure_id: {type: string, x-max-bytes: 64}
      from: {type: string, x-max-bytes: 256, description: "Station code, name or city."}
      to: {type: string, x-max-bytes: 256, description: "Station code, name or city."}
      class: {type: string, x-max-bytes: 64}
      standing: {type: boolean, default: false, description: Accept a standing ticket if no seat is left.}
    additionalProperties: false

  NewWaiting:
    type: object
    required: [wishes, passengers]
    properties:
      wishes:
        type: array
        items: {$ref: NewWish}
        minItems: 1
        maxItems: 256
        description: The acceptable choices, in order of preference.
      passengers:
        type: array
        items: {$ref: NewPassenger, x-unchecked: [type]}
        minItems: 1
        maxItems: 256
      ends_at:
        type: string
        x-max-bytes: 64
        format: date-time
        description: When the request ends, instead of `cut_off`; never later than the shortest cut-off.
      cut_off:
        type: string
        enum: [20min, 1h, 2h, 3h, 6h, 12h, 1d, 2d, 3d, 4d, 5d, 6d, 7d]
        default: 6h
        description: How long before getting on the request ends.
      added_trains:
        type: boolean
        default: false
        description: "Also accept trains that are added to the timetable later: between the same stations, on the same day, in the same class, and
          no dearer than the deposit."
      product: {type: string, x-max-bytes: 64, description: "A fare without a contingent. Left out: the default fare."}
      promo_code: {type: string, maxLength: 256, x-empty: allowed, description: "As in an order. It reduces the choices that it applies to, and is used only if the order gets seats."}
    additionalProperties: false

  Orders:
    type: object
    required: [orders, next_cursor]
    properties:
      orders: {type: array, items: {$ref: Order}, description: Newest first.}
      next_cursor: {type: [string, "null"], description: Pass as `cursor` for the next page; null at the end.}

  NewGuest:
    type: object
    required: []
    additionalProperties: false
    properties:
      email: {type: string, x-unchecked: [type], maxLength: 254, description: Required without `phone`.}
      phone: {type: string, maxLength: 32, x-max-bytes: 128, description: "A mobile number in place of `email`, where `sends_sms` is on."}
      language: {type: string, enum: [zh, en, de, fr, es], description: Of the emails; the operator's default if absent.}

  GuestEmail:
    type: object
    required: []
    additionalProperties: false
    properties:
      email: {type: string, x-unchecked: [type], maxLength: 254, description: Required without `phone`.}
      phone: {type: string, maxLength: 32, x-max-bytes: 128, description: "A mobile number in place of `email`, where `sends_sms` is on."}

  GuestSession:
    type: object
    required: [token, ordering_ends_at, expires_at]
    properties:
      token: {type: string}
      ordering_ends_at: {type: string, format: date-time, description: Until then the token can place orders.}
      expires_at: {type: string, format: date-time, description: Until then it opens them.}

  GuestToken:
    type: object
    required: [token]
    additionalProperties: false
    properties:
      token: {type: string, x-max-bytes: 512, maxLength: 512}

  GuestOrders:
    type: object
    required: [expires_at, orders]
    properties:
      expires_at: {type: string, format: date-time, description: Of the token.}
      orders: {type: array, items: {$ref: Order}}
      email: {type: string, description: Where emails go. Only for the token of the checkout.}
      phone: {type: string, description: "In place of `email`, where text messages go."}

  GuestPhoneProof:
    type: object
    required: [reference, phone, sms_code]
    additionalProperties: false
    properties:
      reference: {type: string, maxLength: 64, x-max-bytes: 128, description: As for a lost link.}
      phone: {type: string, maxLength: 32, x-max-bytes: 128}
      sms_code: {type: string, maxLength: 16, x-max-bytes: 16, description: From `POST /api/v1/sms-codes`.}

  LostGuestLink:
    type: object
    required: [reference, email]
    additionalProperties: false
    properties:
      reference: {type: string, x-unchecked: [required, type], description: "The reference of any order of the booking, or its former one if it was imported. Case, spaces and dashes do not matter."}
      email: {type: string, x-unchecked: [required, type], maxLength: 254}
