#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "server/contract/values.h"

namespace chepiao::api::contract {

// JSON writer for the generated structs. Fields are written in the contract's order.
class writer {
 public:
  explicit writer(std::string& out) : out_{out} {}

  // Called by a struct's write_fields().
  template <typename Value>
  void required(std::string_view name, Value const& value) {
    key(name);
    write(value);
  }
  template <typename Value>
  void optional(std::string_view name, std::optional<Value> const& value) {
    if (value) required(name, *value);
  }

  void write(text const&);
  void write(integer);
  void write(double);
  void write(bool);
  void write(timestamp const&);
  void write(service_day);
  void write(rendered_json const&);
  void write(boost::json::value const&);
  void write(boost::json::object const&);

  template <typename Struct>
  void write(Struct const& value) {
    out_ += '{';
    value.write_fields(*this);
    out_ += '}';
  }
  template <typename Value>
  void write(std::optional<Value> const& value) {
    if (value) return write(*value);
    out_ += "null";
  }
  template <typename... Choices>
  void write(std::variant<Choices...> const& value) {
    std::visit([this](auto const& choice) { this->write(choice); }, value);
  }
  template <typename Value>
  void write(std::vector<Value> const& list) {
    out_ += '[';
    for (auto const& each : list) {
      separate();
      write(each);
    }
    out_ += ']';
  }
  template <typename Value>
  void write(dictionary<Value> const& entries) {
    out_ += '{';
    for (auto const& [name, value] : entries) {
      required(name, value);
    }
    out_ += '}';
  }

 private:
  void separate();
  void key(std::string_view);

  std::string& out_;
};

template <typename Value>
std::string to_json(Value const& value) {
  auto out = std::string{};
  writer{out}.write(value);
  return out;
}

}  // namespace chepiao::api::contract
