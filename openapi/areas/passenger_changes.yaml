defaults:
  tag: order
  access: guest
  pool: readers
  rateLimit: hold
  scoresRisk: false # they take no seats

operations:
  changeNames:
    route: PUT /api/v1/bookings/{reference}/names
    summary: Give or correct the names of passengers
    description: For those in the booking's `name_deadlines`. A name applies to all of that passenger's tickets in this booking, and barcodes
      stay valid. Refused with `name_change_closed`, or `ask_seller` if an agency sold it.
    permission: {zh: 修改乘客姓名, en: Change passengers' names, roles: [customer]}
    priority: order_read
    parameters: [BookingReference]
    body: NameChanges
    responses:
      204: {description: They have these names.}
    errors: &errors [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  addInfant:
    route: POST /api/v1/orders/{id}/infants
    summary: Add an infant on an adult's lap
    description: It is free. The adult's tickets are reissued as for a change of extras, and the new order also has a lap ticket for each of
      their legs. Refused with `too_many_lap_children` if no lap is free, or `ask_seller` if an agency sold it.
    permission: {zh: 添加怀抱儿童, en: Add a lap infant, roles: [customer]}
    priority: money
    parameters: [OrderId, IdempotencyKey]
    body: NewInfant
    responses:
      201: {description: "The new order, which is TICKETED.", schema: Order}
    errors: *errors

schemas:
  NameChanges:
    type: object
    additionalProperties: false
    required: [passengers]
    properties:
      passengers: {type: array, items: {$ref: NameChange}, minItems: 1, maxItems: 64}

  NameChange:
    type: object
    additionalProperties: false
    required: [ticket_id, name]
    properties:
      ticket_id: {type: string, x-max-bytes: 64, description: Any ticket of the passenger.}
      name: {type: string, minLength: 1, maxLength: 64, x-unchecked: [maxLength]}

  NameDeadline:
    type: object
    required: [ticket_id, until]
    properties:
      ticket_id: {type: string, description: A ticket of the passenger.}
      until: {type: string, format: date-time}

  NewInfant:
    type: object
    additionalProperties: false
    required: [ticket_ids, passenger]
    properties:
      ticket_ids: {type: array, items: {type: string, x-empty: allowed}, minItems: 1, maxItems: 64, description: Of one adult in this order.}
      passenger: {$ref: NewPassenger, x-unchecked: [type], description: "Of the type `child`. Refusals name it `passengers[0]`."}
