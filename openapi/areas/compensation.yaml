defaults:
  tag: staff
  priority: money
  pool: console

operations:
  getCompensation:
    route: GET /api/v1/bookings/{reference}/compensation
    tag: order
    access: guest
    summary: Get a booking's late journeys and their compensation
    permission: {zh: 查看预订的晚点补偿, en: See a booking's compensation, roles: [customer]}
    priority: order_read
    pool: readers
    parameters: [BookingReference]
    responses:
      200: &assessed {description: As it is now., schema: Compensation}
    errors: [Unauthenticated, NotFound, Unavailable]

  claimCompensation:
    route: PUT /api/v1/bookings/{reference}/compensation
    tag: order
    access: guest
    summary: Take the compensation that is due
    description: &claim "It goes back the way the booking was paid; rides on a pass get a voucher. The tickets can then no longer be refunded or
      changed. If nothing is due, the refusal is `no_late_journey` or the journey's `refusal`."
    permission: {zh: 领取晚点补偿, en: Claim compensation, roles: [customer]}
    pool: readers
    parameters: [BookingReference]
    body: CompensationClaim
    responses:
      200: *assessed
    errors: [BadRequest, Unauthenticated, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getDelayCertificate:
    route: GET /api/v1/bookings/{reference}/journeys/{journey_id}/delay-certificate.pdf
    tag: order
    access: guest
    summary: Download the delay certificate of a late journey
    permission: {zh: 下载晚点证明, en: Download a delay certificate, roles: [customer]}
    priority: order_read
    pool: none
    queryName: DelayCertificateQuery
    parameters: &certificate
      - BookingReference
      - {name: journey_id, in: path, required: true, description: Of a late journey., schema: {type: string}}
      - name: lang
        in: query
        required: false
        description: Language of the file; the operator's default if absent.
        schema: {type: string, enum: [zh, en, de, fr, es]}
    responses:
      200: &pdf
        description: One A4 page.
        content: {application/pdf: {schema: {type: string, format: binary}}}
    errors: [Unauthenticated, NotFound, Conflict, Unprocessable, Unavailable]

  getAnyCompensation:
    route: GET /api/v1/admin/bookings/{reference}/compensation
    summary: Get the compensation of any booking
    permission: {zh: 查看任何预订的晚点补偿, en: See the compensation of any booking, roles: [clerk, support, finance, auditor]}
    audit: status_only
    parameters: [BookingReference]
    responses:
      200: *assessed
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unavailable]

  claimAnyCompensation:
    route: PUT /api/v1/admin/bookings/{reference}/compensation
    summary: Claim the compensation of any booking for its buyer
    description: *claim
    permission: {zh: 代旅客领取晚点补偿, en: Claim compensation for a passenger, roles: [clerk, support]}
    pool: counter
    audit: status_only
    parameters: [BookingReference]
    body: CompensationClaim
    responses:
      200: *assessed
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getAnyDelayCertificate:
    route: GET /api/v1/admin/bookings/{reference}/journeys/{journey_id}/delay-certificate.pdf
    summary: Download a delay certificate of any booking
    permission: {zh: 打印任何预订的晚点证明, en: Print the delay certificate of any booking, roles: [clerk, support]}
    pool: none
    audit: status_only
    queryName: DelayCertificateQuery
    parameters: *certificate
    responses:
      200: *pdf
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  listCompensationClaims:
    route: GET /api/v1/admin/compensation/claims
    summary: List the bookings that have earned compensation
    description: Newest first. A booking is listed when it is claimed, or half an hour after its late arrival.
    permission: {zh: 查看晚点补偿列表, en: List compensation claims, roles: [clerk, support, finance, auditor]}
    audit: status_only
    parameters:
      - name: limit
        in: query
        required: false
        description: The size of the page.
        schema: {type: integer, minimum: 1, maximum: 200, default: 50}
      - {name: cursor, in: query, required: false, description: The `next` of the page before., schema: {type: string}}
    responses:
      200: {description: One page of them., schema: CompensationClaims}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

  getCompensationScheme:
    route: GET /api/v1/admin/compensation/scheme
    summary: Get the compensation scheme, and examples
    permission: {zh: 查看晚点补偿方案, en: See the compensation scheme, roles: [dispatcher, support, finance, auditor]}
    audit: status_only
    responses:
      200: {description: The scheme in force., schema: CompensationSettings}
    errors: [Unauthenticated, Forbidden, Unavailable]

  setCompensationScheme:
    route: PUT /api/v1/admin/compensation/scheme
    summary: Replace the compensation scheme
    description: A journey keeps the scheme under which it was bought. If there was none, it has the one in force at its departure.
    permission: {zh: 修改晚点补偿方案, en: Change the compensation scheme, roles: [finance]}
    audit: with_response
    body: CompensationScheme
    responses:
      200: {description: The scheme in force., schema: CompensationScheme}
    errors: [BadRequest, Unauthenticated, Forbidden, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getDepartureCause:
    route: GET /api/v1/admin/departures/{id}/cause
    summary: Get the cause of a departure's delay or cancellation
    permission: {zh: 查看晚点或停运原因, en: See the cause of a delay, roles: [dispatcher, clerk, gate, support, finance, auditor]}
    audit: status_only
    parameters: [DepartureId]
    responses:
      200: &cause {description: As it is now., schema: DepartureCause}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  setDepartureCause:
    route: PUT /api/v1/admin/departures/{id}/cause
    summary: Record the cause of a departure's delay or cancellation
    description: Also after the departure has closed. Compensation that was paid stays paid.
    permission: {zh: 登记晚点或停运原因, en: Record the cause of a delay, roles: [dispatcher]}
    audit: with_response
    parameters: [DepartureId]
    body: DepartureCause
    responses:
      200: *cause
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

schemas:
  DelayCause:
    type: string
    enum: [technical, staffing, traffic, weather, third_party, other]

  DepartureCause:
    type: object
    additionalProperties: false
    properties:
      cause: {$ref: DelayCause, description: Absent if none is recorded.}

  JourneyTimes:
    type: object
    required: [station, booked, actual, delay_minutes]
    properties:
      station: {$ref: StationRef}
      booked: {type: string, format: date-time, description: "What the passenger bought, or last chose freely."}
      actual: {type: string, format: date-time}
      delay_minutes: {type: integer, description: Rounded down.}

  LateJourney:
    type: object
    required: [journey_id, passengers, departure, arrival, measured_at, causes, due, paid, automatic]
    properties:
      journey_id: {type: string}
      passengers: {type: integer}
      departure: {$ref: JourneyTimes}
      arrival: {$ref: JourneyTimes}
      measured_at: {type: string, enum: [arrival, departure], description: Which of the two delays counts.}
      causes: {type: array, items: {$ref: DelayCause}}
      due: {$ref: Money}
      paid: {$ref: Money}
      automatic: {type: boolean, description: What is due will be paid without a claim.}
      claim_until: {type: string, format: date-time, description: While something is due.}
      refusal:
        type: object
        description: Why nothing is due. As in `Problem`.
        required: [code, detail, detail_zh]
        properties:
          code: {type: string}
          detail: {type: string}
          detail_zh: {type: string}

  Compensation:
    type: object
    required: [order_id, reference, due, paid, journeys]
    properties:
      order_id: {type: string, description: The booking's first order.}
      reference: {type: string}
      due: {$ref: Money}
      paid: {$ref: Money}
      due_at_counter: {$ref: Money, description: "The part of `paid` that staff have yet to pay out, if any."}
      journeys: {type: array, description: Those that have arrived at least five minutes late., items: {$ref: LateJourney}}

  CompensationClaim:
    type: object
    additionalProperties: false
    properties:
      due: {type: integer, minimum: 1, description: "The amount that was shown, in minor units. Refused as `quote_outdated` if another is due."}

  CompensationClaims:
    type: object
    required: [claims]
    properties:
      claims: {type: array, items: {$ref: Compensation}}
      next: {type: string, description: The cursor of the next page; absent on the last.}

  CompensationBand:
    type: object
    additionalProperties: false
    required: [minutes, percent]
    properties:
      minutes: {type: integer, minimum: 5, maximum: 2880, description: From this delay on.}
      percent: {type: integer, minimum: 1, maximum: 100, description: "Of each ticket's price, rounded up."}

  PassShare:
    type: object
    additionalProperties: false
    required: [days, rides]
    properties:
      days: {type: integer, minimum: 1, maximum: 3660, description: For passes that are valid at least so long.}
      rides: {type: integer, minimum: 1, maximum: 10000, description: A journey is worth the pass's price divided by this.}

  CompensationScheme:
    type: object
    additionalProperties: false
    required: [enabled, automatic, measured_at, bands, minimum, claim_days, excused_causes, ignore_announced, pass_shares]
    properties:
      enabled: {type: boolean}
      automatic: {type: boolean, description: Pay without a claim.}
      measured_at: {type: string, enum: [arrival, departure]}
      bands: {type: array, maxItems: 10, description: By rising delay., items: {$ref: CompensationBand}}
      minimum: {type: integer, minimum: 0, maximum: 100000000, description: "Less is not paid for a passenger's journey. In minor units."}
      claim_days: {type: integer, minimum: 3, maximum: 366, description: After the arrival.}
      excused_causes: {type: array, maxItems: 6, description: Causes that earn nothing., items: {$ref: DelayCause}}
      ignore_announced: {type: boolean, description: Deduct the delay that was announced at the purchase.}
      pass_shares: {type: array, maxItems: 10, description: By rising days. A card with a number of rides needs none., items: {$ref: PassShare}}

  CompensationSettings:
    type: object
    required: [scheme, examples]
    properties:
      scheme: {$ref: CompensationScheme}
      examples:
        type: array
        description: Starting points, and no legal advice.
        items:
          type: object
          x-name: CompensationExample
          required: [code, scheme]
          properties:
            code: {type: string, enum: [eu_rail, eu_coach, delay_repay]}
            scheme: {$ref: CompensationScheme}
