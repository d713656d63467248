#pragma once

#include <cstdint>
#include <utility>

#include "catalog/fare/tariff.h"
#include "platform/base/bytes.h"
#include "proto/tariff.pb.h"

namespace chepiao {

// The tables and rules of a tariff as a message and back: bands, areas, factors, passengers. Bad
// indices are corrupt_bytes.
void put_tables(tariff const&, fare::v1::Tariff&);
void get_tables(fare::v1::Tariff const&, tariff&);
void put_rules(tariff const&, fare::v1::Tariff&);
void get_rules(fare::v1::Tariff const&, tariff&);

template <typename Enum>
Enum checked(std::uint32_t value, Enum last) {
  if (value > std::to_underlying(last)) {
    throw corrupt_bytes{"tariff.bin: a value of a later release"};
  }
  return static_cast<Enum>(value);
}

// The message of tariff.bin.
std::string tariff_bytes(tariff const&);

}  // namespace chepiao
