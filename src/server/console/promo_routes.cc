#include "server/console/promo_routes.h"

#include <algorithm>
#include <future>
#include <string>
#include <utility>
#include <vector>

#include "platform/text/json_text.h"
#include "sales/command/promo_refusals.h"
#include "server/common/json_body.h"
#include "server/common/query.h"
#include "server/console/promo_json.h"
#include "server/v1/promo_claim.h"

namespace chepiao::api::admin {
namespace {

using promo_handler = result<http::response> (*)(promo_dependencies const&, http::request const&);

constexpr auto kTypedPromoCodeMax = std::size_t{256};

result<std::vector<promo_code_view>> fetch_promo_codes(pipeline& sales,
                                                       std::optional<std::string> code) {
  auto found = std::promise<result<std::vector<promo_code_view>>>{};
  auto future = found.get_future();
  sales.find_promo_codes(std::move(code), [found = std::move(found)](auto codes) mutable {
    found.set_value(std::move(codes));
  });
  return future.get();
}

result<std::string> promo_code_json(promo_dependencies const& deps, std::string code) {
  auto const found = TRY(fetch_promo_codes(deps.sales, std::move(code)));
  if (found.empty()) return refuse(refusal_code::unknown_promo_code);
  auto out = std::string{};
  append_promo_code(out, found.front(), deps.time.now());
  return out;
}

// Answers with the code as it is afterwards.
template <typename Command>
result<http::response> submit_promo(promo_dependencies const& deps, Command command, int status) {
  auto done = std::promise<result<void>>{};
  auto future = done.get_future();
  deps.sales.submit_operation(
      command, [done = std::move(done)](result<void> r) mutable { done.set_value(std::move(r)); });
  TRY(future.get());
  return private_json(status, TRY(promo_code_json(deps, std::move(command.code))));
}

std::string promo_code_in_path(http::request const& request) {
  return v1::normalized_promo_code(request.captures.at(0));
}

// Newest first.
result<http::response> list_promo_codes(promo_dependencies const& deps,
                                        http::request const& request) {
  auto const limit = TRY(query_number(request, "limit", {1, 200, 50}));
  auto const offset = TRY(query_number(request, "offset", {0, 1'000'000, 0}));
  auto const search = v1::normalized_promo_code(query_text(request, "q").value_or(""));
  auto codes = TRY(fetch_promo_codes(deps.sales, std::nullopt));
  std::erase_if(codes, [&](auto const& each) { return !each.definition.code.contains(search); });
  std::ranges::stable_sort(codes, std::greater{}, &promo_code_view::created_at);
  auto const now = deps.time.now();
  auto out = std::string{"{\"promo_codes\":["};
  for (auto i = offset; i < std::min(codes.size(), offset + limit); ++i) {
    out += i == offset ? "" : ",";
    append_promo_code(out, codes[i], now);
  }
  out += "],\"total\":";
  append_number(out, codes.size());
  out += '}';
  return private_json(200, std::move(out));
}

result<http::response> create_promo(promo_dependencies const& deps, http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"code", "percent_off", "amount_off", "valid_from", "valid_until",
                   "first_travel_date", "last_travel_date", "minimum_total", "max_uses",
                   "max_uses_per_account"}));
  auto code = v1::normalized_promo_code(TRY(fields.text("code", kTypedPromoCodeMax)));
  auto const terms = TRY(read_promo_terms(fields, deps.schedule.money));
  return submit_promo(deps, create_promo_code{std::move(code), terms}, 201);
}

result<http::response> edit_promo(promo_dependencies const& deps, http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"percent_off", "amount_off", "valid_from", "valid_until", "first_travel_date",
                   "last_travel_date", "minimum_total", "max_uses", "max_uses_per_account"}));
  auto const terms = TRY(read_promo_terms(fields, deps.schedule.money));
  return submit_promo(deps, edit_promo_code{promo_code_in_path(request), terms}, 200);
}

template <bool Enabled>
result<http::response> switch_promo(promo_dependencies const& deps, http::request const& request) {
  return submit_promo(deps, enable_promo_code{promo_code_in_path(request), Enabled}, 200);
}

http::handler on_promo_pool(promo_dependencies const& deps, promo_handler handle) {
  return [deps, handle](http::request request, reply_to reply) {
    respond_from(
        deps.pool, urgency::money, std::move(reply),
        [deps, handle, request = std::move(request)] { return answer_of(handle(deps, request)); });
  };
}

}  // namespace

route_table promo_routes(promo_dependencies const& deps) {
  auto const before = [deps](http::request const& request) {
    return promo_code_json(deps, promo_code_in_path(request)).value_or("");
  };
  auto const changes = [&](std::string_view permission) {
    return route_policy{.access = needs(permission),
                        .priority = urgency::money,
                        .audit = {audit_mode::with_response, before}};
  };
  return {
      {"GET",
       "/api/v1/admin/promo-codes",
       {.access = needs("listPromoCodes"),
        .priority = urgency::money,
        .audit = {audit_mode::status_only}},
       on_promo_pool(deps, list_promo_codes)},
      {"POST",
       "/api/v1/admin/promo-codes",
       {.access = needs("createPromoCode"),
        .priority = urgency::money,
        .audit = {audit_mode::with_response}},
       on_promo_pool(deps, create_promo),
       kBodyBytesMax},
      {"PUT", "/api/v1/admin/promo-codes/{id}", changes("editPromoCode"),
       on_promo_pool(deps, edit_promo), kBodyBytesMax},
      {"POST", "/api/v1/admin/promo-codes/{id}/disable", changes("disablePromoCode"),
       on_promo_pool(deps, switch_promo<false>)},
      {"POST", "/api/v1/admin/promo-codes/{id}/enable", changes("enablePromoCode"),
       on_promo_pool(deps, switch_promo<true>)},
  };
}

}  // namespace chepiao::api::admin
