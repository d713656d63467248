#include "back_office/data_import/import_file.h"

#include <algorithm>
#include <utility>

#include "back_office/data_import/importers.h"
#include "sales/command/import_refusals.h"

namespace chepiao::data_import {
namespace {

result<void> import_rows(import_services const& with,
                         import_request const& request,
                         import_table& table,
                         import_result& out) {
  switch (request.kind) {
    case import_kind::bookings:
      return import_orders(with, request, read_bookings(with, table, out), out);
    case import_kind::passes:
      return import_orders(with, request, read_passes(with, table, out), out);
    case import_kind::customers:
      return import_customers(with, request, table, out);
    case import_kind::vouchers:
      return import_vouchers(with, request, table, out);
  }
  std::unreachable();
}

row_problem file_problem(unusable_feed const& failure) {
  if (failure.code() == "csv_too_many_rows") return {.code = refusal_code::too_many_rows};
  return {.code = refusal_code::file_unreadable, .value = failure.code()};
}

}  // namespace

void import_result::report(row_problem problem) {
  if (++problem_count <= kProblemsListedMax) problems.push_back(std::move(problem));
}

result<import_result> import_file(import_services const& with, import_request const& request) {
  auto out = import_result{};
  try {
    auto table = import_table{request.kind, request.file, out};
    if (out.problem_count == 0) TRY(import_rows(with, request, table, out));
  } catch (unusable_feed const& failure) {
    out.report(file_problem(failure));
  }
  std::ranges::stable_sort(out.problems, {}, &row_problem::line);
  if (!request.is_preview && out.problem_count == 0) out.is_imported = true;
  return out;
}

}  // namespace chepiao::data_import
