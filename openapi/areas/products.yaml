defaults:
  tag: order
  pool: none

operations:
  listProducts:
    route: GET /api/v1/products
    tag: search
    summary: List the products on sale
    description: Fares, extras, passes and gift cards that can be bought today, and the discounts. Which fares and extras a
      train has, and at what price, is in the search and in `/departures/{id}/extras`.
    access: public
    priority: browse
    rateLimit: browse
    parameters:
      - &channel {name: channel, in: query, required: false, description: Who sells., schema: {type: string, enum: [web, counter, agency], default: web}}
    responses:
      200: {description: In the operator's order., schema: Products}
    errors: [Unprocessable, TooManyAttempts, Unavailable]

  listExtras:
    route: GET /api/v1/departures/{id}/extras
    tag: search
    summary: List the extras of a ride, with their prices and free places
    access: public
    priority: browse
    rateLimit: browse
    parameters:
      - {name: id, in: path, required: true, description: The departure., schema: {type: string}}
      - {name: from, in: query, required: true, description: Station code., schema: {type: string}}
      - {name: to, in: query, required: true, description: Station code., schema: {type: string}}
      - {name: class, in: query, required: true, description: Class code., schema: {type: string}}
      - *channel
    responses:
      200: {description: Those that are offered., schema: ExtraOffers}
    errors: [NotFound, Conflict, Unprocessable, TooManyAttempts, Unavailable]

  quoteExtras:
    route: POST /api/v1/orders/{id}/extras-quotes
    summary: Get a quote for other extras
    access: guest
    permission: {zh: 查询附加服务变更费用, en: Get a quote for extras, roles: [customer]}
    priority: order_read
    rateLimit: browse
    askedAgain: same
    parameters: [&order {name: id, in: path, required: true, description: The order., schema: {type: string}}]
    body: ExtrasChange
    responses:
      200: {description: What it costs now., schema: Quote}
    errors: &errors [BadRequest, Unauthenticated, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  changeExtras:
    route: POST /api/v1/orders/{id}/extras
    summary: Add or remove extras of tickets
    description: The tickets are reissued in a new order of the same booking, with the same seats, fares and terms, and without a change fee.
      A removed extra is refunded by its ticket's rules. If something is to be paid, the new order is RESERVED and the old tickets stay
      until it is paid.
    access: guest
    permission: {zh: 变更附加服务, en: Change extras, roles: [customer]}
    priority: money
    rateLimit: hold
    scoresRisk: false # it takes no seats
    parameters: [*order, IdempotencyKey]
    body: ExtrasChange
    responses:
      201: {description: The new order., schema: Order}
    errors: *errors

  orderCard:
    route: POST /api/v1/card-orders
    summary: Order a pass or a gift card
    description: It is paid, cancelled and refunded like any order. A guest may buy a gift card, but a pass needs an account.
    access: guest
    permission: {zh: 购买通票或礼品卡, en: Buy a pass or a gift card, roles: [customer]}
    priority: hold
    rateLimit: hold
    parameters: [IdempotencyKey]
    body: NewCardOrder
    responses:
      201: {description: "It is to be paid by `hold_expires_at`.", schema: Order}
    errors: [BadRequest, Unauthenticated, Forbidden, ChallengeRequired, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  listPasses:
    route: GET /api/v1/passes
    summary: List my passes
    description: The orders of those that are paid for, and neither refunded nor long expired. Oldest first.
    permission: {zh: 查看自己的通票, en: List own passes, roles: [customer]}
    priority: order_read
    responses:
      200: {description: All of them., schema: Orders}
    errors: [Unauthenticated, Unavailable]

  redeemVoucher:
    route: POST /api/v1/orders/{id}/vouchers
    summary: Pay an order with a voucher
    description: Takes what is due, or all that the voucher has. Then less is `due`, to be paid with another voucher or in any other way. What is
      refunded of a voucher's part goes back to the voucher. Wrong codes count against the limit on guessing promo codes.
    access: guest
    permission: {zh: 使用代金券, en: Pay with a voucher, roles: [customer]}
    priority: money
    parameters: [*order, IdempotencyKey]
    body: VoucherCode
    responses:
      200: {description: "The order: paid, or with less `due`.", schema: Order}
    errors: *errors

  getOrderVoucher:
    route: GET /api/v1/orders/{id}/voucher
    summary: Get the voucher of a gift card, or of an order's refunds as credit
    access: guest
    permission: {zh: 查看自己的代金券, en: View own vouchers, roles: [customer]}
    priority: order_read
    pool: readers
    parameters:
      - *order
      - name: refunded_to
        in: query
        required: false
        description: Instead, a voucher that got a refund, by its index in the booking's `money.refunded_to`.
        schema: {type: integer, minimum: 0, maximum: 10000}
    responses:
      200: {description: The voucher., schema: Voucher}
    errors: [Unauthenticated, NotFound, Unprocessable, Unavailable]

  checkVoucher:
    route: POST /api/v1/voucher-checks
    summary: Get the balance of a voucher
    description: The code is in the body, because it is secret.
    access: guest
    permission: {zh: 查询代金券余额, en: Check a voucher's balance, roles: [customer]}
    priority: order_read
    rateLimit: browse
    askedAgain: same
    body: VoucherCode
    responses:
      200: {description: "The voucher, also if it is spent.", schema: Voucher}
    errors: *errors

  checkVoucherBalance:
    route: POST /api/v1/voucher-balances
    summary: Get the balance of a voucher without signing in
    description: As `/voucher-checks`. Wrong codes are limited by address.
    access: public
    priority: order_read
    rateLimit: browse
    askedAgain: same
    body: VoucherCode
    responses:
      200: {description: "The voucher, also if it is spent.", schema: Voucher}
    errors: [BadRequest, NotFound, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  issueVoucher:
    route: POST /api/v1/admin/vouchers
    tag: staff
    summary: Issue a voucher as goodwill
    description: Only the response has the code. The same key gives the same voucher, and with another amount `idempotency_key_reused`.
    permission: {zh: 发放代金券, en: Issue a voucher, roles: [support, finance]}
    audit: status_only
    priority: money
    pool: console
    parameters: [IdempotencyKey]
    body: NewVoucher
    responses:
      201: {description: The voucher., schema: Voucher}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  voidVoucher:
    route: POST /api/v1/admin/voucher-voids
    tag: staff
    summary: Void a voucher permanently, by its code
    description: As `/admin/vouchers/{id}/void`, but refused as `unknown_voucher` if there is nothing to do.
    permission: {zh: 作废代金券, en: Void a voucher, roles: [finance]}
    audit: without_bodies
    priority: money
    pool: console
    askedAgain: same
    body: VoucherCode
    responses:
      200: {description: "The voucher, with the balance that it had.", schema: Voucher}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

schemas:
  ProductKind:
    type: string
    enum: [fare, extra, pass, gift_card]

  ExtraCategory:
    type: string
    enum: [other, luggage, bicycle, pet, wheelchair, seat_choice]
    description: A `seat_choice` is not requested. It is added to each ticket whose seat is named.

  ProductName:
    type: object
    required: [code, name, name_en]
    properties: &names
      code: {type: string}
      name: {type: string, description: Name in Chinese.}
      name_en: {type: string, description: Name in English.}

  PassengerTypeOffer:
    type: object
    required: [code, name, name_en, percent, needs_companion, needs_document, trips_per_year]
    properties:
      <<: *names
      percent: {type: integer, description: "Of the adult fare, where no rule with conditions applies."}
      age_min: {type: integer, description: In whole years on the day of travel.}
      age_max: {type: integer, description: Included.}
      proof: {type: string, description: "What to carry, in Chinese."}
      proof_en: {type: string, description: In English.}
      needs_companion: {type: boolean, description: Does not travel without an adult.}
      needs_document: {type: boolean, description: A document number is required.}
      trips_per_year: {type: integer, description: "From 1 October on. 0: any number."}

  FareTerms:
    type: object
    description: A summary of the after-sale rules, for a ticket bought now. `/departures/{id}/terms` has the periods and amounts.
    required: [refund, change]
    properties:
      refund: {type: string, enum: [free, fee, none], description: What the best case costs.}
      change: {type: string, enum: [free, fee, none], description: "Likewise, beside the difference in price."}

  FareOffer:
    type: object
    required: [code, price, terms]
    properties:
      code: {type: string, description: "For `product` in an order. `/products` has its names."}
      price: {$ref: Money, description: Of one adult.}
      terms: {$ref: FareTerms}
      available: {type: integer, minimum: 0, description: "Only with a contingent: how many are left of it. The class's seats limit it too."}
      child_price: {$ref: Money, description: Only with `child_prices`.}
      total: {$ref: Money, description: "Only with `party`: what an order at this fare costs. Absent if it would be refused."}

  RideScope:
    type: object
    description: Every list that is not empty must fit.
    required: [kinds, numbers, classes, stations]
    properties:
      kinds: {type: array, items: {type: string}, description: "Patterns of service kinds, or `line:ID` or `carrier:ID`."}
      kind_names: {type: array, items: {type: string}, description: "For each of `kinds`, the name of its line or carrier. Absent if they are the same."}
      other_stops: {type: array, items: {type: string}, description: "Codes of stops that count too, since they are one place with one of `stations`."}
      numbers: {type: array, items: {type: string}, description: "Patterns of service numbers: `*` is any text, `?` a character, `#` a digit."}
      classes: {type: array, items: {type: string}, description: Class codes.}
      stations: {type: array, items: {$ref: StationRef}, description: A ride begins and ends among them.}

  Product:
    type: object
    required: [code, name, name_en, kind, description, description_en, percent, amount, scope, passenger_types, days_ahead_min]
    properties:
      <<: *names
      kind: {$ref: ProductKind}
      description: {type: string, description: In Chinese; may be empty.}
      description_en: {type: string}
      percent: {type: integer, description: "The price is this share of the standard fare, plus `amount`."}
      amount: {$ref: Money}
      scope: {$ref: RideScope}
      passenger_types: {type: array, items: {type: string}, description: "Empty: all."}
      days_ahead_min: {type: integer, description: It is sold until so many days before the day of travel.}
      default: {type: boolean, description: "Of a fare: an order that names none gets this one."}
      limited: {type: boolean, description: "Of a fare or an extra: it has a capacity."}
      category: {$ref: ExtraCategory}
      per_ticket_max: {type: integer, description: Of an extra.}
      has_seats: {type: boolean, description: Of an extra. Certain seats are kept for its holders.}
      travel_from: {type: string, format: date, description: "The first day of travel, if it is limited. Of a pass: the earliest first day."}
      travel_until: {type: string, format: date, description: Likewise the last.}
      rides: {type: [integer, "null"], description: "Of a pass, like the next two. Null: any number."}
      valid_days: {type: integer}
      refund_fee_percent: {type: integer, description: Of what is left of its price.}
      without_reservation: {type: boolean, description: Of a pass. A driver admits it without a reservation while seats are free.}

  Products:
    type: object
    required: [products, return_percent, group_discounts]
    properties:
      products: {type: array, items: {$ref: Product}}
      return_percent: {type: integer, description: "Off both ways of a return trip in one order. 0: none."}
      group_discounts:
        type: array
        description: An order gets the higher of its return and its group discount.
        items:
          type: object
          required: [passengers_min, percent]
          properties:
            passengers_min: {type: integer}
            percent: {type: integer}

  ExtraOffer:
    type: object
    required: [code, name, name_en, category, description, description_en, price, per_ticket_max, passenger_types]
    properties:
      <<: *names
      category: {$ref: ExtraCategory}
      description: {type: string, description: In Chinese; may be empty.}
      description_en: {type: string}
      price: {$ref: Money, description: Of one unit.}
      per_ticket_max: {type: integer}
      passenger_types: {type: array, items: {type: string}, description: "Empty: all."}
      available: {type: integer, minimum: 0, description: "Only with a capacity: the units that are free all the way."}

  ExtraOffers:
    type: object
    required: [extras]
    properties:
      extras: {type: array, items: {$ref: ExtraOffer}}

  NewExtra:
    type: object
    required: [code]
    additionalProperties: false
    properties:
      code: {type: string, x-max-bytes: 64}
      quantity: {type: integer, minimum: 1, maximum: 9, default: 1}
      legs:
        type: array
        items: {type: integer, minimum: 0, maximum: 63}
        minItems: 1
        maxItems: 64
        description: "Only in a new order: the positions in its `legs`. Left out: all of them. It is paid for on each."

  TicketExtra:
    type: object
    required: [code, name, name_en, category, price]
    properties:
      <<: *names
      category: {$ref: ExtraCategory}
      price: {$ref: Money}

  TicketDiscount:
    type: object
    required: [kind, amount]
    properties:
      kind:
        type: string
        enum: [transfer, return, group, kept]
        description: "`kept` is what a change has not taken back of an earlier discount. More may be added."
      amount: {$ref: Money}

  TicketPass:
    type: object
    required: [pass_id, code, name, name_en]
    properties:
      pass_id: {type: string, description: The order that bought it.}
      <<: *names

  ExtrasChange:
    type: object
    required: [tickets]
    additionalProperties: false
    properties:
      tickets:
        type: array
        minItems: 1
        maxItems: 252
        items:
          type: object
          required: [ticket_id, extras]
          additionalProperties: false
          properties:
            ticket_id: {type: string, x-max-bytes: 64, description: Of this order.}
            extras: {type: array, items: {$ref: NewExtra}, maxItems: 20, description: All that it is to have. A fee for its seat stays by itself.}
      part_of_journey:
        type: boolean
        default: false
        description: Allows a bicycle, pet, wheelchair place or luggage to be added to some legs of a journey only. Without it that is refused
          as `extra_for_part_of_journey`.
      quote: {type: string, x-max-bytes: 256, maxLength: 256, description: "The quote for the same body: it is done at that cost, or refused."}

  NewCardOrder:
    type: object
    required: [product]
    additionalProperties: false
    properties:
      product: {type: string, x-max-bytes: 64, description: The code of a pass or a gift card.}
      holder: {$ref: NewPassenger, x-unchecked: [type], description: Of a pass.}
      first_day: {type: string, format: date, description: "Of a pass. Left out: today."}
      price: {type: integer, minimum: 0, description: "The amount that the buyer was shown. If it is another by now, the order is refused as `quote_outdated`."}

  OrderCard:
    type: object
    required: [kind, code, name, name_en, refundable_until]
    properties:
      kind: {type: string, enum: [pass, gift_card]}
      <<: *names
      refundable_until: {type: string, format: date-time}
      test: {type: boolean, const: true, description: Present if it was paid for without real money.}
      holder: {$ref: Passenger, description: "Of a pass, like all that follows."}
      first_day: {type: string, format: date}
      last_day: {type: string, format: date, description: Included.}
      rides: {type: [integer, "null"], description: "Null: any number. Each train or coach is one ride."}
      rides_used: {type: integer, description: Reservations count until they are cancelled.}
      scope: {$ref: RideScope}
      refund_fee_percent: {type: integer}

  VoucherCode:
    type: object
    required: [code]
    additionalProperties: false
    properties:
      code: {type: string, x-max-bytes: 256, description: "As typed: case, spaces, dashes and full-width characters do not matter."}

  NewVoucher:
    type: object
    required: [amount, reason]
    additionalProperties: false
    properties:
      amount: {type: integer, minimum: 1, maximum: 100000000, description: In minor units of the operator's currency.}
      reason: {type: string, maxLength: 200, description: For the audit log.}
      fees_of: {type: string, maxLength: 64, description: "The booking whose fees it gives back. More than its `fees_for_voucher` is refused as `voucher_exceeds_fees`."}

  Voucher:
    type: object
    required: [code, balance]
    properties:
      code: {type: string, description: Whoever knows it can spend the balance., examples: [7K3M-Q9TD-X2VB-5HWN-R8FC]}
      balance: {$ref: Money, description: What can be spent.}
      test: {type: boolean, const: true, description: "Present if it was bought without real money. It pays only in test mode, for test orders."}
      void: {type: boolean, const: true, description: Present if staff have voided it.}
      blocked: {$ref: Money, description: "What cannot be spent, because its payment was reversed or is disputed."}
