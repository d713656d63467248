defaults:
  tag: agency
  pool: agency

operations:
  listAgencyDisruptions:
    route: GET /api/v1/agency/disruptions
    summary: List the disruptions of my PNRs
    description: Newest first. They are kept for 180 days, whatever the inbox holds.
    permission: {zh: 查看自己的行程变动, en: List own disruptions, roles: [customer]}
    parameters:
      - {name: reference, in: query, required: false, description: Only those of this PNR or booking reference., schema: {type: string, maxLength: 16}}
      - {name: before, in: query, required: false, description: The `next` of the page before., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: The maximum number of results.
        schema: {type: integer, minimum: 1, maximum: 500, default: 50}
    responses:
      200: {description: Done., schema: AgencyDisruptions}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getDisruptionCallback:
    route: GET /api/v1/agency/disruption-callback
    summary: Get my subscription to disruption callbacks
    permission: {zh: 查看行程变动回调, en: View the disruption callback, roles: [customer]}
    responses:
      200: {description: Done., schema: AgencyDisruptionCallback}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  setDisruptionCallback:
    route: PUT /api/v1/agency/disruption-callback
    summary: Subscribe to disruption callbacks
    description: From now on each disruption is posted to the address, signed like the key's other callbacks. None is sent while the key is
      disabled.
    permission: {zh: 订阅行程变动回调, en: Subscribe to disruption callbacks, roles: [customer]}
    audit: with_summary
    body: AgencyDisruptionCallbackRequest
    responses:
      200: {description: Done., schema: AgencyDisruptionCallback}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  dropDisruptionCallback:
    route: DELETE /api/v1/agency/disruption-callback
    summary: End my subscription to disruption callbacks
    permission: {zh: 退订行程变动回调, en: Unsubscribe from disruption callbacks, roles: [customer]}
    audit: with_summary
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

schemas:
  AgencyDisruptions:
    type: object
    required: [disruptions, next]
    properties:
      disruptions:
        type: array
        items: {$ref: AgencyDisruption}
      next: {type: [string, "null"], description: "For `before`, to see older ones; null: there are none."}

  AgencyDisruption:
    type: object
    required: [disruption_id, reference, pnr, at, superseded, title_zh, title_en, text_zh, text_en, details]
    properties:
      disruption_id: {type: string}
      reference: {type: string, description: "The PNR, or else the booking's reference."}
      pnr: {type: [string, "null"]}
      at: {type: string, format: date-time}
      superseded: {type: boolean, description: There is a later one with this reference.}
      title_zh: {type: string}
      title_en: {type: string}
      text_zh: {type: string}
      text_en: {type: string}
      details: {type: object, description: "The body of its callback, without the signature."}

  AgencyDisruptionCallback:
    type: object
    required: [key_id, url]
    properties:
      key_id: {type: [string, "null"], description: "Null: there is no subscription."}
      url: {type: [string, "null"]}

  AgencyDisruptionCallbackRequest:
    type: object
    required: [key_id, url]
    properties:
      key_id: {type: string, description: The API key that signs.}
      url: {type: string, x-max-bytes: 2048}
