package main

import (
	"fmt"

	lua "github.com/yuin/gopher-lua"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// byScript runs a script that reads the object from `obj` and returns a table with `status` and
// `message`. As in Argo CD, it has only the base, table and string libraries.
func byScript(script string) func(*unstructured.Unstructured) (string, error) {
	return func(object *unstructured.Unstructured) (string, error) {
		state := lua.NewState(lua.Options{SkipOpenLibs: true})
		defer state.Close()
		for name, open := range map[string]lua.LGFunction{
			lua.BaseLibName:   lua.OpenBase,
			lua.TabLibName:    lua.OpenTable,
			lua.StringLibName: lua.OpenString,
		} {
			if err := state.CallByParam(lua.P{Fn: state.NewFunction(open), Protect: true}, lua.LString(name)); err != nil {
				return "", err
			}
		}
		state.SetGlobal("obj", toLua(state, object.Object))
		if err := state.DoString(script); err != nil {
			return "", err
		}
		health, ok := state.Get(-1).(*lua.LTable)
		if !ok {
			return "", fmt.Errorf("the script returns no table")
		}
		if health.RawGetString("message").Type() != lua.LTString {
			return "", fmt.Errorf("the script gives no message")
		}
		return health.RawGetString("status").String(), nil
	}
}

func toLua(state *lua.LState, value any) lua.LValue {
	switch value := value.(type) {
	case string:
		return lua.LString(value)
	case bool:
		return lua.LBool(value)
	case int64:
		return lua.LNumber(value)
	case float64:
		return lua.LNumber(value)
	case []any:
		table := state.NewTable()
		for _, each := range value {
			table.Append(toLua(state, each))
		}
		return table
	case map[string]any:
		table := state.NewTable()
		for key, each := range value {
			table.RawSetString(key, toLua(state, each))
		}
		return table
	default:
		return lua.LNil
	}
}
