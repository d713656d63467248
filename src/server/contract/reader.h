#pragma once

#include <cstddef>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "server/contract/values.h"

namespace chepiao::api::contract {

// Reader of bodies and queries into the generated structs, which copy what they keep. It checks an
// object's unknown fields first, then its fields in the contract's order. The first fault is the
// refusal: invalid_field, with a path such as "legs[0].from".
class reader {
 public:
  enum class source { body, query };  // in a query, every value is a string

  template <typename Value>
  static result<void> read(boost::json::value const& from,
                           Value& into,
                           source kind = source::body) {
    auto fault = result<void>{};
    auto const none = constraints{};
    reader{&from, {}, &none, kind, fault}.read(into);
    return fault;
  }

  // Called by a struct's read_fields(), with the constraints of the field and then of its elements.
  using rules = std::initializer_list<constraints>;
  void only(std::initializer_list<std::string_view> known) const;
  template <typename Value>
  void required(std::string_view name, Value& into, rules limits) const {
    auto const field = member(name, limits.begin());
    if (field.expect(field.value_ != nullptr)) field.read(into);
  }
  template <typename Value>
  void defaulted(std::string_view name, Value& into, rules limits) const {
    if (auto const field = member(name, limits.begin()); field.value_) field.read(into);
  }
  template <typename Value>
  void optional(std::string_view name, std::optional<Value>& into, rules limits) const {
    if (auto const field = member(name, limits.begin()); field.value_) field.read(into.emplace());
  }

 private:
  reader(boost::json::value const*, std::string path, constraints const*, source, result<void>&);

  reader member(std::string_view name, constraints const*) const;
  reader element(std::size_t index) const;
  // Records a fault here unless it holds. False after any fault, so that reading stops.
  bool expect(bool holds) const;
  bool is_within_bounds(integer) const;
  std::string_view string() const;  // empty if the value is of another type

  void read(text&) const;
  void read(integer&) const;
  void read(bool&) const;
  void read(timestamp&) const;
  void read(service_day&) const;
  void read(boost::json::value&) const;
  void read(boost::json::object&) const;

  template <typename Struct>
  void read(Struct& into) const {
    if (expect(value_->is_object())) into.read_fields(*this);
  }
  template <typename Value>
  void read(std::optional<Value>& into) const {
    if (!value_->is_null()) read(into.emplace());
  }
  template <typename Value>
  void read(std::vector<Value>& into) const {
    auto const* const list = value_->if_array();
    expect(list != nullptr && is_within_bounds(list->size()));
    for (auto i = std::size_t{0}; outcome_ && i < list->size(); ++i) {
      element(i).read(into.emplace_back());
    }
  }
  template <typename Value>
  void read(dictionary<Value>& into) const {
    auto const* const entries = value_->if_object();
    if (!expect(entries != nullptr && is_within_bounds(entries->size()))) return;
    for (auto const& each : *entries) {
      auto const name = std::string_view{each.key()};
      auto const entry = member(name, limits_ + 1);
      if (entry.value_) entry.read(into.emplace_back(name, Value{}).second);
    }
  }

  boost::json::value const* value_;  // null: absent
  std::string path_;
  constraints const* limits_;
  source kind_;
  result<void>& outcome_;
};

}  // namespace chepiao::api::contract
