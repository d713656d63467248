#include "server/console/counter/shift_view.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "back_office/counter/counter_services.h"
#include "back_office/counter/refusals.h"
#include "identity/accounts/access_control.h"
#include "platform/text/json_text.h"
#include "platform/text/scan.h"
#include "server/common/caller.h"
#include "server/console/counter/cash_json.h"

namespace chepiao::api::counter {

std::vector<shift_view> with_totals(dependencies const& deps, std::vector<cash_shift> shifts) {
  auto& reporting = deps.services.reporting;
  auto const is_final = [&](cash_shift const& s) {
    return s.closed && s.closed->seq <= reporting.applied_seq();
  };
  auto const is_current = std::ranges::all_of(shifts, is_final) || reporting.catch_up();
  auto out = std::vector<shift_view>{};
  out.reserve(shifts.size());
  for (auto& shift : shifts) {
    auto const is_covered = is_current || is_final(shift);
    out.push_back({.shift = std::move(shift), .totals = {}, .is_current = is_covered});
  }
  reporting.read([&](sql::connection& db) {
    auto sums = cash_sums{db};
    for (auto& each : out) {
      each.totals = sums.within(each.shift.clerk, each.shift.money, each.shift.range());
    }
  });
  return out;
}

shift_view with_totals(dependencies const& deps, cash_shift shift) {
  return std::move(with_totals(deps, std::vector{std::move(shift)}).front());
}

bool may_see_totals(dependencies const& deps, cash_shift const& shift, account_id reader) {
  return shift.closed || deps.accounts.access().may(reader, permission_of("listShifts"));
}

std::string shift_json(dependencies const& deps, shift_view const& view, account_id reader) {
  auto const& s = view.shift;
  auto const money = [&](minor_units amount) { return money_json(amount, s.money); };
  auto const shows_totals = may_see_totals(deps, s, reader);
  auto const total = [&](minor_units amount) { return shows_totals ? money(amount) : "null"; };
  auto out = fmt::format(
      R"({{"shift_id":"{}","status":"{}","clerk":{},"opened_at":{},"opening_float":{},"taken":{},)"
      R"("paid_out":{},"movements":{},"expected":{},"up_to_date":{},"automatic":{},)",
      s.id, s.closed ? "closed" : "open", staff_json(deps, s.clerk), time_json(deps, s.opened_at),
      money(s.opening_float), total(view.totals.taken), total(view.totals.paid_out),
      view.totals.movements, total(view.expected()), view.is_current, s.is_automatic);
  if (!s.closed) {
    return out + R"("closed_at":null,"closed_by":null,"counted":null,"difference":null,"note":""})";
  }
  out += fmt::format(R"("closed_at":{},"closed_by":{},"counted":{},"difference":{},"note":)",
                     time_json(deps, s.closed->at), staff_json(deps, s.closed->by),
                     money(s.closed->counted), money(s.closed->counted - view.expected()));
  append_quoted(out, s.closed->note);
  return out + '}';
}

result<cash_shift> any_shift_in(dependencies const& deps, http::request const& request) {
  auto const id = parse_integer<std::int64_t>(request.captures.at(0));
  auto shift = id ? deps.services.shifts.find(*id) : std::nullopt;
  if (!shift) return refuse(refusal_code::unknown_shift);
  return *std::move(shift);
}

result<cash_shift> visible_shift_in(dependencies const& deps, http::request const& request) {
  auto const caller = TRY(account_of(deps.accounts, request));
  auto shift = TRY(any_shift_in(deps, request));
  if (shift.clerk != caller && !deps.accounts.access().may(caller, permission_of("listShifts"))) {
    return refuse(refusal_code::unknown_shift);
  }
  return shift;
}

}  // namespace chepiao::api::counter
