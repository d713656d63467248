#include "back_office/data_import/import_columns.h"

#include <utility>

namespace chepiao::data_import {
namespace {

constexpr auto kRequired = true;

constexpr auto kBookingColumns = std::to_array<column>({{"reference", kRequired},
                                                        {"date", kRequired},
                                                        {"time"},
                                                        {"service"},
                                                        {"from", kRequired},
                                                        {"to", kRequired},
                                                        {"name", kRequired},
                                                        {"price", kRequired},
                                                        {"seat"},
                                                        {"coach"},
                                                        {"class"},
                                                        {"fare"},
                                                        {"email"},
                                                        {"phone"},
                                                        {"language"},
                                                        {"passenger_type"},
                                                        {"document_type"},
                                                        {"document_number"}});

constexpr auto kPassColumns = std::to_array<column>({{"reference", kRequired},
                                                     {"product", kRequired},
                                                     {"name", kRequired},
                                                     {"price", kRequired},
                                                     {"first_day", kRequired},
                                                     {"last_day"},
                                                     {"rides_left"},
                                                     {"email"},
                                                     {"phone"},
                                                     {"language"},
                                                     {"passenger_type"},
                                                     {"document_type"},
                                                     {"document_number"}});

constexpr auto kCustomerColumns =
    std::to_array<column>({{"email", kRequired}, {"name"}, {"phone"}, {"language"}});

constexpr auto kVoucherColumns =
    std::to_array<column>({{"code", kRequired}, {"balance", kRequired}});

}  // namespace

std::span<column const> columns_of(import_kind kind) {
  switch (kind) {
    case import_kind::bookings:
      return kBookingColumns;
    case import_kind::passes:
      return kPassColumns;
    case import_kind::customers:
      return kCustomerColumns;
    case import_kind::vouchers:
      return kVoucherColumns;
  }
  std::unreachable();
}

}  // namespace chepiao::data_import
