defaults:
  tag: staff
  priority: money
  pool: none

operations:
  announceSale:
    route: POST /api/v1/admin/sales
    summary: Schedule an on-sale event with a waiting room
    description: Until it ends, its departures are sold only to admitted buyers. A repeated request is refused, because the departures already
      have an event.
    permission: {zh: 发布开售计划, en: Schedule a sale with a waiting room, roles: [dispatcher]}
    audit: with_response
    askedAgain: same
    body: NewSale
    responses:
      201: {description: It is announced., schema: Sale}
    errors: [BadRequest, Unauthenticated, Forbidden, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  changeSalePace:
    route: POST /api/v1/admin/sales/{id}/pace
    summary: Change a waiting room's admission rate
    permission: {zh: 调整放行速度, en: Change a waiting room's admission rate, roles: [dispatcher]}
    audit: with_response
    askedAgain: same
    parameters: [SaleId]
    body: SalePace
    responses:
      200: {description: The sale as it is now., schema: Sale}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  endSale:
    route: POST /api/v1/admin/sales/{id}/end
    summary: End a waiting room and open sales to everyone
    permission: {zh: 结束排队, en: End a waiting room, roles: [dispatcher]}
    audit: with_response
    askedAgain: same
    parameters: [SaleId]
    responses:
      200: {description: The sale as it is now., schema: Sale}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

schemas:
  NewSale:
    type: object
    required: [name, first_date, last_date, doors_at, opens_at, ends_at]
    properties:
      name: {type: string, x-max-bytes: 120, minLength: 1, maxLength: 120}
      first_date: {type: string, format: date}
      last_date: {type: string, format: date}
      services:
        type: array
        minItems: 1
        maxItems: 200
        items: {type: string, x-empty: allowed}
        description: "numbers; neither these nor stations: all"
      stations:
        type: array
        minItems: 1
        maxItems: 200
        items: {type: string, x-empty: allowed}
        description: "codes: services on which people get on there"
      doors_at: {type: string, format: date-time}
      opens_at: {type: string, format: date-time}
      ends_at: {type: string, format: date-time}
      at_once: {type: integer, minimum: 1, maximum: 1000000, default: 100}
      per_minute: {type: integer, minimum: 0, maximum: 1000000, default: 600}
      entries_max: {type: integer, minimum: 1, maximum: 2000000, default: 200000}
      admission_seconds: {type: integer, minimum: 30, maximum: 3600, default: 300}
      account_age_hours: {type: integer, minimum: 0, maximum: 8760, default: 0}
    additionalProperties: false

  SalePace:
    type: object
    required: [per_minute]
    properties:
      per_minute: {type: integer, minimum: 0, maximum: 1000000}
    additionalProperties: false
