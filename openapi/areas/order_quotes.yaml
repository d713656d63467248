defaults:
  tag: order
  priority: hold
  pool: none

operations:
  quoteOrder:
    route: POST /api/v1/order-quotes
    summary: Get a price quote for an order
    description: Takes the body of an order. No seats are held, so the order may still be refused, but its price is fixed while the quote is
      valid. Errors are those of the order, except conflicts with the passengers' other tickets, which only the order checks.
    access: guest
    permission: {zh: 查询票价, en: Get a price quote, roles: [customer]}
    rateLimit: browse
    askedAgain: same
    body: NewOrder
    responses:
      200: {description: What it costs now., schema: OrderQuote}
    errors: [BadRequest, Unauthenticated, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

schemas:
  OrderQuote:
    type: object
    required: [quote, valid_until, total, tickets]
    properties:
      quote: {type: string, description: To be sent with the same body to orders.}
      valid_until: {type: string, format: date-time}
      total: {$ref: Money}
      promo_code: {type: string, description: The promo code that was used; absent without one.}
      discount:
        $ref: Money
        description: What the promo code took off. `total` and the tickets' prices are after the discount.
      tickets:
        type: array
        minItems: 1
        items:
          type: object
          required: [passenger, leg, from, to, place, price]
          properties:
            passenger: {type: integer, minimum: 0, description: Position in the body.}
            leg: {type: integer, minimum: 0, description: Position in the body.}
            from: {$ref: StationRef}
            to: {$ref: StationRef}
            place: {type: string, enum: [seat, standing, lap, none]}
            price: {$ref: Money}
            passenger_type_name: {$ref: ProductName, description: "The names of the passenger's type, if the operator has defined it."}
            product: {$ref: ProductName, description: The fare. Absent for the standard fare and with a pass.}
            extras: {type: array, items: {$ref: TicketExtra}, description: "One for each unit, if there are any. `price` includes them."}
            discounts: {type: array, items: {$ref: TicketDiscount}, description: "If there are any. `price` is after them."}
            pass: {$ref: TicketPass, description: The pass that pays the fare.}
